// Command storybook shows every page in every state and both languages in a browser. It needs no node and no data.
//
//	go run ./cmd/tools/storybook
//
// The pages are those of [motcua/node/web/storybook]. Templates and styles are compiled in: after a change, start it
// again and reload.
package main

import (
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"time"

	"motcua/node/web/storybook"
)

func main() {
	listen := flag.String("listen", "127.0.0.1:6006", "the `address` to serve at; port 0 takes a free one")
	flag.Parse()
	if flag.NArg() > 0 {
		flag.Usage()
		os.Exit(2)
	}
	fmt.Fprintln(os.Stderr, "storybook:", serve(*listen))
	os.Exit(1)
}

func serve(address string) error {
	l, err := net.Listen("tcp", address)
	if err != nil {
		return fmt.Errorf("%w; choose another address with --listen", err)
	}
	b := storybook.New(storybook.Samples())
	states, pages := b.Size()
	fmt.Printf("%d states of %d pages at http://%s/\n", states, pages, l.Addr())
	return (&http.Server{Handler: b.Handler(), ReadHeaderTimeout: time.Minute}).Serve(l)
}
