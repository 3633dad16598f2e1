// ticker PORT [PEER]: a Go server that notes its ticks and the jumps of its wall clock, and calls its peer by name.
package main

import (
	"fmt"
	"io"
	"net"
	"os"
	"time"
)

func main() {
	journal, _ := os.OpenFile("journal", os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o666)
	listener, err := net.Listen("tcp", "127.0.0.1:"+os.Args[1])
	if err != nil {
		panic(err)
	}
	go func() {
		for {
			link, _ := listener.Accept()
			go func() { io.Copy(link, link); link.Close() }()
		}
	}()
	fmt.Println("ready")
	last := time.Now()
	for range time.Tick(time.Second) {
		now := time.Now()
		if jump := now.Round(0).Sub(last.Round(0)) - now.Sub(last); jump.Round(time.Second) != 0 {
			fmt.Fprintf(journal, "0 go jumps %.0f\n", jump.Seconds())
		}
		fmt.Fprintf(journal, "0 go ticks %.2f %d\n", now.Sub(last).Seconds(), now.Unix())
		last = now
		if len(os.Args) > 2 {
			if link, err := net.DialTimeout("tcp", os.Args[2], time.Second/2); err == nil {
				fmt.Fprintf(journal, "0 go connects %s\n", link.RemoteAddr())
				link.Close()
			}
		}
	}
}
