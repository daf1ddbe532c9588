// Package pointerset copies small records, called pointers, from every office to every other. So a lookup needs no
// connection, and tells nobody what was looked up.
//
// Pointers never change and are never removed: those of an office are a set that only grows. Another pointer, which
// is signed, ends one. They travel in three ways:
//
//   - An office announces each of its pointers to all others, once.
//   - In the background it compares its sets with those of a few others in turn, by year, month and day, and fetches
//     what it lacks. So it also regains its own after a restore, and learns those of an office that is no more.
//   - A lookup may first ask offices for their news.
//
// # Limits
//
// An enrolled office is trusted about the pointers that it passes on and about their age, but it cannot end those of
// another office. Pointers do not travel on USB drives.
package pointerset
