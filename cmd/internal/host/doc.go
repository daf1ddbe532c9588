// Package host runs the nodes of many offices on one server.
//
// Each office is an ordinary data folder, named by its code, and an ordinary process of "motcua node serve". So a
// panic, a lack of memory or a bad update ends one office alone, and the kernel shares the processors out.
//
// # The folder
//
//	host.json    the server's names, the portals' aliases, and the offices that a person has stopped
//	acme.key     the key of the ACME account that the offices share
//	CODE/        the data folder of an office
//	run/         sockets, at which the offices take browsers over, and the lock of their rewrites
//	programs/    the programs of updates, one copy for all offices (package update)
//
// The folders are the list of offices. The host looks at them every second, and starts what has arrived.
//
// # What it promises
//
//   - An office that ends is started again, after a wait that grows to a minute. One that does not answer is ended.
//   - An office that ends with the final exit code stays down until its folder changes, or a person starts it.
//   - An office uses at most half of the processors. The offices take turns to rewrite their databases.
//   - The host reads the name that a browser asks for, and hands the connection itself to that office. It has no key,
//     and carries no page. So nothing queues behind a slow office.
//   - An office whose portal is the server's IP address is found by its port, which the host opens.
//   - A former portal still leads to its office, which redirects.
//
// # Limits
//
// All offices run as one user on one disk: the host protects them from each other's faults, not from each other's
// keepers. Browsers are handed over on Unix alone.
package host
