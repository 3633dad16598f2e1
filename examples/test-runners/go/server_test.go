package server

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"
)

// start runs a server until the test ends, and returns a function that asks it.
func start(t *testing.T) func(string) string {
	server := exec.Command("../build/server")
	printed, err := server.StdoutPipe()
	if err == nil {
		err = server.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		server.Process.Kill()
		server.Wait()
	})
	var port int
	if _, err := fmt.Fscanln(printed, &port); err != nil {
		t.Fatal(err)
	}
	return func(request string) string {
		connection, err := net.Dial("tcp", fmt.Sprint("127.0.0.1:", port))
		if err != nil {
			t.Fatal(err)
		}
		defer connection.Close()
		connection.SetDeadline(time.Now().Add(5 * time.Second))
		fmt.Fprintln(connection, request)
		answer, _ := bufio.NewReader(connection).ReadString('\n')
		return strings.TrimSpace(answer)
	}
}

func TestPut(t *testing.T) {
	ask := start(t)
	if put, count := ask("put one"), ask("count"); put != "ok" || count != "1" {
		t.Errorf("put says %q, and count %q", put, count)
	}
}

func TestPutUntilFull(t *testing.T) {
	ask := start(t)
	for _, want := range []string{"ok", "ok", "ok", "ok", "full"} {
		if got := ask("put note"); got != want {
			t.Errorf("put says %q, not %q", got, want)
		}
	}
}

func TestManyRequests(t *testing.T) {
	ask := start(t)
	if os.Getenv("LONG_TESTS") == "" {
		t.Skip("set LONG_TESTS to run it")
	}
	for i := 0; i < 10000; i++ {
		if count := ask("count"); count != "0" {
			t.Fatalf("count says %q", count)
		}
	}
}
