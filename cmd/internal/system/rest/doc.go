// Package rest releases idle memory: it gives memory back to the system when a server has no work.
//
// Go keeps twice the live heap, and returns the rest over many minutes; one password check alone takes 19 MiB. [Run]
// releases that memory once work has ended. [Doze] also makes idle time cheap, until work has allocated some
// megabytes. Neither does anything while the server is busy.
package rest
