package peer

import (
	"sync"

	"motcua/directory"
	"motcua/node/store/env"
	"motcua/replication"
)

// atOnce is how many offices are asked at the same time.
const atOnce = 16

// RequireOffice refuses the directory's servers, which the link knows as well, and revoked nodes.
func RequireOffice(pr *env.Env, from string) error {
	node, err := pr.Directory.Resolve(replication.Name(from))
	if _, ok := pr.Directory.Office(directory.OfficeCode(from)); !ok || err != nil || !node.Revoked.IsZero() {
		return directory.Errorf("ask", directory.Denied, "this is for offices")
	}
	return nil
}

// EachOffice calls f for the offices, some at a time.
func EachOffice(offices []directory.OfficeCode, f func(int, directory.OfficeCode)) {
	var group sync.WaitGroup
	defer group.Wait()
	turns := make(chan struct{}, atOnce)
	for i, office := range offices {
		turns <- struct{}{}
		group.Go(func() {
			defer func() { <-turns }()
			f(i, office)
		})
	}
}
