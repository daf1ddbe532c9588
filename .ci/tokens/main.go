// Tokens prints how many tokens the Go files have whose names it reads from standard input, one a line.
//
// Comments, package clauses, imports, commas and line ends do not count. So paragraphs, long names and one thing a
// line cost nothing.
package main

import (
	"bufio"
	"fmt"
	"go/scanner"
	"go/token"
	"log"
	"os"
)

func main() {
	total := 0
	for names := bufio.NewScanner(os.Stdin); names.Scan(); {
		source, err := os.ReadFile(names.Text())
		if err != nil {
			log.Fatal(err)
		}
		total += count(source)
	}
	fmt.Println(total)
}

// count returns the tokens of a file, from its first declaration that is no import.
func count(source []byte) int {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)

	n := 0
	for {
		switch _, t, _ := s.Scan(); t {
		case token.EOF:
			return n
		case token.SEMICOLON, token.COMMA:
		case token.FUNC, token.TYPE, token.VAR, token.CONST:
			n++
		default:
			if n > 0 {
				n++
			}
		}
	}
}
