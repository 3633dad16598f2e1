// A server that never renews its lease once a pause has outlasted it. It answers the load of cluster.c.
package main

import (
	"log"
	"net"
	"os"
	"sync/atomic"
	"time"
)

var expired atomic.Bool

//go:noinline
func renewLease(gap time.Duration) {
	if gap > 4*time.Second || expired.Load() {
		expired.Store(true)
		log.Printf("error: the lease cannot be renewed")
	}
}

func main() {
	listener, err := net.Listen("tcp", "127.0.0.1:"+os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	go func() {
		for {
			begin := time.Now()
			time.Sleep(2 * time.Second)
			renewLease(time.Since(begin))
		}
	}()
	for {
		client, err := listener.Accept()
		if err != nil {
			log.Fatal(err)
		}
		letter := []byte{0}
		if _, err := client.Read(letter); err == nil {
			if !expired.Load() {
				letter[0] = 'y'
			}
			_, _ = client.Write(letter)
		}
		_ = client.Close()
	}
}
