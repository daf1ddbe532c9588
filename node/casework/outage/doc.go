// Package outage handles outages: it records when systems were down, and carries out a head's order that this time
// does not count.
//
// An outage by itself stops no clock: the law knows no general pause (Decree 224/2026, art. 13). With the head's order
// and the owner's announcement, each dossier in progress gets back the time that it lost, once the outage is over. A
// signed event on its chain keeps both dates. What was overdue before the outage stays so.
package outage
