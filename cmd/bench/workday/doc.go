// Package workday generates load: it plays the people of a province on its pages, over HTTP, and records every
// acknowledgement that they get.
//
// Each commune has a citizen, a desk officer and a specialist. The citizen opens every page of a filing and attaches
// one paper. One dossier in five is filed at a neighbour's portal, and one in ten is decided at the district, if any.
// Every dossier is accepted, checked, approved with an uploaded result, and returned.
//
// [Clerks] play the ten most frequent jobs of one office, and record how long they wait.
package workday
