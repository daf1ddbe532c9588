// Package demo is the demo: a small province with three directory servers and a dozen offices of Khánh Hòa.
//
// [Demo] runs it on this machine. Every server is a process of the production program, with its own data folder,
// identity and ports. It is enrolled in the same way as a real one. Nothing in the servers knows that it is a
// demonstration. To stop a server, the demo kills it. To cut a line, it drops every packet of that process.
//
// A [Stage] runs the same province with other machines, people and time. The tour does so.
//
// The tests of this package run the same province in one process, under virtual time and over a simulated network.
package demo
