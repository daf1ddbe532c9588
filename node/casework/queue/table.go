package queue

import "motcua/node/store"

// PutTicket stores a number of the waiting hall as it is now.
func PutTicket(t *store.Tx, day string, n Ticket) error { return t.PutTicket(day, n.Name(), n) }

// Tickets returns the numbers of a day.
func Tickets(t *store.Tx, day string) (Queue, error) {
	return store.Tickets[Ticket](t, day, MaxLines*MaxNumber)
}
