package oversight

import "motcua/node/web/sampler"

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleOpinions(s)
	sampleFigures(s)
	sampleBoards(s)
	sampleLead(s)
	sampleReport(s)
}
