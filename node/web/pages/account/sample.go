package account

import "motcua/node/web/sampler"

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleColleagues(s)
	sampleAccounts(s)
}
