// Tokens prints how many tokens the Go files have whose names it reads from standard input, one a line.
//
// Comments, package clauses, imports, commas, line ends and plain checks of errors do not count. So paragraphs, long
// names, one thing a line and errors with their context cost nothing.
package main

import (
	"bufio"
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"go/types"
	"log"
	"os"
)

func main() {
	total := 0
	for names := bufio.NewScanner(os.Stdin); names.Scan(); {
		n, err := count(names.Text())
		if err != nil {
			log.Fatal(err)
		}
		total += n
	}
	fmt.Println(total)
}

// count returns the tokens of a file, from its first declaration that is no import.
func count(name string) (int, error) {
	source, err := os.ReadFile(name)
	if err != nil {
		return 0, err
	}
	files := token.NewFileSet()
	tree, err := parser.ParseFile(files, name, source, parser.SkipObjectResolution)
	if err != nil {
		return 0, err
	}
	free := errorChecks(tree)

	var s scanner.Scanner
	s.Init(files.File(tree.FileStart), source, nil, 0)
	for n := 0; ; {
		switch at, t, _ := s.Scan(); {
		case t == token.EOF:
			return n, nil
		case t == token.SEMICOLON, t == token.COMMA, free[at]:
		case n > 0, t == token.FUNC, t == token.TYPE, t == token.VAR, t == token.CONST:
			n++
		}
	}
}

// errorChecks returns the positions within each "if err != nil { return … }", except those of its first statement.
func errorChecks(tree *ast.File) map[token.Pos]bool {
	free := map[token.Pos]bool{}
	for node := range ast.Preorder(tree) {
		check, ok := node.(*ast.IfStmt)
		if !ok || !onlyReturns(check) || types.ExprString(check.Cond) != "err != nil" {
			continue
		}

		free[check.If] = true
		for at := check.Cond.Pos(); at < check.End(); at++ {
			free[at] = true
		}
	}
	return free
}

func onlyReturns(check *ast.IfStmt) bool {
	if check.Else != nil || len(check.Body.List) != 1 {
		return false
	}
	_, returns := check.Body.List[0].(*ast.ReturnStmt)
	return returns
}
