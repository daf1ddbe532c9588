package portal

import "motcua/node/web/sampler"

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleGuides(s)
	sampleFiling(s)
	sampleWhom(s)
	sampleUnsent(s)
	sampleFollowing(s)
	sampleHeadlines(s)
	sampleWallet(s)
	sampleWays(s)
	sampleTrouble(s)
	sampleMutes(s)
	sampleForms(s)
	sampleCarrying(s)
}
