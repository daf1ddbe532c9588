// Package s3 is the client of an S3 store that keeps offices' backups. It alone imports the client library.
//
// It signs in with the keys that it is given, and looks for no others. It follows no redirect. Each request has a
// deadline. A missing object is [fs.ErrNotExist]; a missing bucket is not.
//
// A [Folder] on a second disk serves in the place of a bucket. Either can also keep the directory's own [Backups].
package s3

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"sync/atomic"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"motcua/directory/backuppolicy"
)

const (
	requestTime = time.Minute
	slowest     = 64 << 10 // bytes a second, below which an upload is given up
	attempts    = 3
)

// Bucket is a folder in a bucket. It is safe for concurrent use.
type Bucket struct {
	client       *minio.Client
	name, prefix string
	noted        atomic.Bool // an upload with a version was looked into
}

// Open makes the client of a store. It does not use the network.
func Open(s backuppolicy.Store, keys backuppolicy.Keys) (*Bucket, error) {
	at, err := s.Place()
	if err != nil {
		return nil, err
	}
	transport, err := minio.DefaultTransport(at.Secure)
	if err != nil {
		return nil, err
	}
	if at.Secure && s.Roots != "" {
		transport.TLSClientConfig.RootCAs = x509.NewCertPool()
		if !transport.TLSClientConfig.RootCAs.AppendCertsFromPEM([]byte(s.Roots)) {
			return nil, errors.New("roots: want certificates as PEM")
		}
	}
	c, err := minio.New(at.Host, &minio.Options{
		Creds: credentials.NewStaticV4(keys.ID, keys.Secret, ""), Secure: at.Secure, Region: s.Region,
		Transport: pausing{transport}, MaxRetries: attempts,
	})
	return &Bucket{client: c, name: at.Bucket, prefix: at.Prefix}, err
}

// mapMissing returns fs.ErrNotExist if the store lacks an object. The library says NoSuchKey for any 404, also a
// misrouted proxy's. So an answer with neither the XML nor the request id of S3 counts only if a list agrees.
func (b *Bucket) mapMissing(ctx context.Context, key string, err error) error {
	answer := minio.ToErrorResponse(err)
	if answer.Code != "NoSuchKey" {
		return err
	}
	if answer.XMLName.Local != "" || answer.RequestID != "" {
		return fs.ErrNotExist
	}
	listed := false
	err = b.List(ctx, key, "", func(first string, _ int64) bool {
		listed = first == key
		return false
	})
	if err == nil && !listed {
		return fs.ErrNotExist
	}
	return errors.Join(errUnconfirmed, err)
}

var errUnconfirmed = errors.New("the store's list does not confirm a status 404; check its address and any proxy")

// Put stores an object, whole or not at all. If the store refuses to replace one so soon, Put fails a second later:
// read the object again before you repeat that.
func (b *Bucket) Put(ctx context.Context, key string, r io.Reader, size int64) error {
	versioned, err := b.upload(ctx, key, r, size)
	if err != nil || !versioned {
		return err
	}
	return b.noteVersions(ctx, key)
}

// upload tells whether the store has given the object a version.
func (b *Bucket) upload(ctx context.Context, key string, r io.Reader, size int64) (versioned bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, requestTime+time.Duration(size/slowest)*time.Second)
	defer cancel()
	ctx, stop := b.yielding(ctx, key)
	defer stop(nil)

	// Every store checks an MD5 sum. Not every store reads a body that is signed in chunks.
	info, err := b.client.PutObject(ctx, b.name, b.prefix+key, r, size,
		minio.PutObjectOptions{SendContentMd5: true, DisableContentSha256: true})
	if err != nil {
		return false, cmp.Or(context.Cause(ctx), err)
	}
	return isVersion(info.VersionID), nil
}

// Get reads an object from an offset on.
func (b *Bucket) Get(ctx context.Context, key string, from int64) (io.ReadCloser, error) {
	var o minio.GetObjectOptions
	if from > 0 {
		if err := o.SetRange(from, 0); err != nil {
			return nil, err
		}
	}
	ctx, cancel := context.WithCancel(ctx)
	stall := time.AfterFunc(requestTime, cancel)
	defer stall.Stop()
	r, _, _, err := minio.Core{Client: b.client}.GetObject(ctx, b.name, b.prefix+key, o)
	if err != nil {
		defer cancel()
		return nil, b.mapMissing(ctx, key, err)
	}
	return body{r, stall, cancel}, nil
}

// body ends its request when the store stalls.
type body struct {
	r      io.ReadCloser
	stall  *time.Timer
	cancel func()
}

func (b body) Read(p []byte) (int, error) {
	b.stall.Reset(requestTime)
	defer b.stall.Stop()
	return b.r.Read(p)
}

func (b body) Close() error {
	defer b.cancel()
	return b.r.Close()
}

// Size returns the size of an object in bytes.
func (b *Bucket) Size(ctx context.Context, key string) (int64, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()
	info, err := b.client.StatObject(ctx, b.name, b.prefix+key, minio.StatObjectOptions{})
	return info.Size, b.mapMissing(ctx, key, err)
}

// List calls each with the objects below a prefix whose keys follow after, in order, until it returns false.
func (b *Bucket) List(ctx context.Context, prefix, after string, each func(key string, size int64) bool) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stall := time.AfterFunc(requestTime, cancel)
	defer stall.Stop()
	o := minio.ListObjectsOptions{Prefix: b.prefix + prefix, Recursive: true}
	if after != "" {
		o.StartAfter = b.prefix + after
	}
	for v := range b.client.ListObjectsIter(ctx, b.name, o) {
		if v.Err != nil || !each(strings.TrimPrefix(v.Key, b.prefix), v.Size) {
			return v.Err
		}
		stall.Reset(requestTime)
	}
	return ctx.Err() // the library ends a cancelled list as if it were complete
}

// Delete deletes an object, if there is one.
func (b *Bucket) Delete(ctx context.Context, key string) error {
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()
	err := b.mapMissing(ctx, key, b.client.RemoveObject(ctx, b.name, b.prefix+key, minio.RemoveObjectOptions{}))
	return unlessMissing(err)
}

// Try writes, reads, lists and deletes one object. It refuses a bucket that keeps what is deleted.
func (b *Bucket) Try(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()
	enabled, never := b.versioning(ctx)
	if enabled {
		return ErrVersions
	}
	key := "trial-" + rand.Text()
	versioned, err := b.upload(ctx, key, strings.NewReader(key), int64(len(key)))
	if err != nil {
		return fmt.Errorf("write to bucket %s: %w", b.name, err)
	}
	versioned = versioned && !never && b.readsVersion(ctx, key)

	r, errRead := b.Get(ctx, key, 0)
	if errRead == nil {
		errRead = r.Close()
	}
	errList := b.List(ctx, key, "", func(string, int64) bool { return false })
	if err := cmp.Or(b.Delete(ctx, key), errRead, errList); err != nil {
		return fmt.Errorf("read, list and delete in bucket %s: %w", b.name, err)
	}
	if versioned {
		return ErrVersions
	}
	return nil
}
