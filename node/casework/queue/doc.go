// Package queue handles queue management: it stores the waiting hall of an office, and checks who may call numbers and
// open kiosks. The rules of the queue are in package queue.
package queue
