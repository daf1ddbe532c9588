// Package rest makes a server cheap for its machine, most of all when it is idle.
//
// Go keeps twice the live heap, and returns the rest over many minutes; one password check alone takes 19 MiB. Linux
// keeps every page of the program mapped that the start has touched. [Run] returns both once work has ended. [Doze]
// also makes idle time cheap, until work has allocated some megabytes. Both do nothing while the server is busy.
// [SlackenTimers] makes a node wake less often, busy or not.
package rest
