package queue

import (
	"motcua/node/casework/queue/hall"
	"motcua/node/store"
)

// PutTicket stores a number of the waiting hall as it is now.
func PutTicket(t *store.Tx, day string, n hall.Ticket) error { return t.PutTicket(day, n.Name(), n) }

// Tickets returns the numbers of a day.
func Tickets(t *store.Tx, day string) (hall.Queue, error) {
	return store.Tickets[hall.Ticket](t, day, hall.MaxLines*hall.MaxNumber)
}
