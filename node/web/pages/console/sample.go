package console

import "motcua/node/web/sampler"

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleTrial(s)
	sampleLaw(s)
	sampleBuilder(s)
	sampleWord(s)
	sampleConfirm(s)
	sampleDecide(s)
}
