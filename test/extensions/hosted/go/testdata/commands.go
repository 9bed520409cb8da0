// Does what each line of stdin names, and echoes other lines. One build serves many tests.
package main

import (
	"bufio"
	"context"
	secure "crypto/rand"
	"fmt"
	"math/rand"
	"os"
	"os/signal"
	"time"
)

var commands = map[string]func(){
	"args": func() { fmt.Println(os.Args[1:]) },
	"sleep": func() {
		start := time.Now()
		time.Sleep(2 * time.Second)
		fmt.Println("woke after", time.Since(start).Round(time.Second))
	},
	"timeout": func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		<-ctx.Done()
		fmt.Println(ctx.Err())
	},
	"times": func() { fmt.Println("distinct:", time.Now().UnixNano() != time.Now().UnixNano()) },
	"now":   func() { fmt.Println(time.Now().UnixNano()) },
	"pid":   func() { fmt.Println(os.Getpid()) },
	"random": func() {
		bytes := make([]byte, 8)
		secure.Read(bytes)
		fmt.Println(rand.Int(), bytes)
	},
	"map": func() {
		numbers := map[int]bool{}
		for i := 0; i < 50; i++ {
			numbers[i] = true
		}
		for number := range numbers {
			fmt.Println(number)
		}
	},
	"select": func() {
		ready := make(chan bool)
		close(ready)
		for i := 0; i < 50; i++ {
			select {
			case <-ready:
				fmt.Println("first")
			case <-ready:
				fmt.Println("second")
			}
		}
	},
	"log": func() {
		os.MkdirAll("/tmp/logs", 0o755)
		file, _ := os.OpenFile("/tmp/logs/node.log", os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
		fmt.Fprintln(file, "logged")
	},
	"store": func() {
		os.WriteFile("state", []byte("1"), 0o644)
		os.ReadFile("state")
	},
	"panic": func() {
		var missing map[int]int
		missing[1] = 1
	},
	"deadlock": func() { select {} },
	"fail":     func() { os.Exit(3) },
	"exit":     func() { os.Exit(0) },
	"spin":     spin,
	"hoard": func() {
		for all := [][]byte{}; ; {
			all = append(all, make([]byte, 400<<20))
		}
	},
}

func spin() {
	for {
	}
}

func main() {
	signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		if command, exists := commands[lines.Text()]; exists {
			command()
		} else {
			fmt.Println(lines.Text())
		}
	}
}
