// Package liaison is the room in which an office works with others on a dossier. It consults offices, writes to bodies
// outside the federation and records their answers, stops and restarts the clock for a financial duty, and hands out
// partial results. By itself it records a silence as consent, where the law says so.
//
// The rules are those of package dossier, and how a procedure runs is told by [motcua/directory/course]. Every act
// works with the line cut. Actor, token and errors are as with the acts of package office.
package liaison
