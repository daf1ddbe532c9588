// Package rest gives memory back to the system when a server has become idle.
//
// Go keeps twice the live heap, and returns the rest over many minutes; one password check alone takes 19 MiB. Linux
// keeps every page of the program mapped that the start has touched. [Run] returns both once work has ended. [Doze]
// also makes idle time cheap, until work has allocated some megabytes. Both do nothing while the server is busy.
package rest
