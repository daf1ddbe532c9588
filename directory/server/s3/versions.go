package s3

import (
	"context"
	"errors"
	"io/fs"
	"strings"

	"github.com/minio/minio-go/v7"
)

// ErrVersions is why [Bucket.Try] refuses a bucket that keeps what is deleted.
var ErrVersions = errors.New(
	"the bucket keeps versions, so destroyed records would stay in it: use one without versioning")

// Old versions stay when versioning is suspended. So the finding is an object, which every server sees until a person
// deletes it.
const (
	versionsKey  = "keeps-versions"
	versionsNote = "This bucket has kept versions. Turn that off, delete all old versions, then delete this object.\n"
)

// versioning asks for the bucket's setting. Both are false without an answer: not every store knows versions, and not
// every key may ask.
func (b *Bucket) versioning(ctx context.Context) (enabled, never bool) {
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()
	v, err := b.client.GetBucketVersioning(ctx, b.name)
	return err == nil && v.Enabled(), err == nil && v.Status == ""
}

func isVersion(id string) bool { return id != "" && id != "null" }

// readsVersion is false if an object is read back without a version. Some stores name one in the answer to each
// upload, and keep none. If the store does not answer, the upload's word holds.
func (b *Bucket) readsVersion(ctx context.Context, key string) bool {
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()

	info, err := b.client.StatObject(ctx, b.name, b.prefix+key, minio.StatObjectOptions{})
	return err != nil || isVersion(info.VersionID)
}

// noteVersions follows an upload that got a version. A store that says that it has never kept any is believed.
func (b *Bucket) noteVersions(ctx context.Context, key string) error {
	if b.noted.Load() {
		return nil
	}
	if _, never := b.versioning(ctx); !never && b.readsVersion(ctx, key) {
		err := writeOnce(ctx, b, versionsKey, func() error {
			_, err := b.upload(ctx, versionsKey, strings.NewReader(versionsNote), int64(len(versionsNote)))
			return err
		})
		if err != nil {
			return err
		}
	}
	b.noted.Store(true)
	return nil
}

// KeepsVersions tells whether the bucket may still hold what was deleted in it.
func (b *Bucket) KeepsVersions(ctx context.Context) (bool, error) {
	_, err := b.Size(ctx, versionsKey)
	if !errors.Is(err, fs.ErrNotExist) {
		return err == nil, err
	}
	b.noted.Store(false)
	enabled, _ := b.versioning(ctx)
	return enabled, nil
}
