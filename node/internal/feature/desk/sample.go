package desk

import "motcua/node/internal/ui/sampler"

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleSupplements(s)
	sampleStoredData(s)
	sampleDeskPages(s)
}
