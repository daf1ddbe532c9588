// Package rest gives memory back to the system when a server has become idle.
//
// Go keeps twice the live heap, and returns the rest over many minutes; one password check alone takes 19 MiB. Linux
// keeps every page of the program mapped that the start has touched. [Run] returns both once work has ended. It does
// nothing while the server is busy, and between two garbage collections of an idle server it does not wake.
package rest
