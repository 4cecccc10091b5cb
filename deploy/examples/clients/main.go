// Checks a permission, lists the platform's staff, and opens the change feed.
// docs/integrate/clients.md shows how to run it.
package main

import (
	"context"
	"fmt"
	"net/url"
	"os"

	organisation "example/usher/organisation/v1"
	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
)

func main() {
	plaintext := grpc.WithTransportCredentials(insecure.NewCredentials())
	account := clientcredentials.Config{
		ClientID:       os.Getenv("CLIENT_ID"),
		ClientSecret:   os.Getenv("CLIENT_SECRET"),
		TokenURL:       os.Getenv("USHER_URL") + "/oauth2/token",
		EndpointParams: url.Values{"audience": {"usher"}},
	}
	ctx := context.Background()
	token := grpc.WithPerRPCCredentials(bearer{account.TokenSource(ctx)})

	platform := "00000000-0000-0000-0000-000000000000"
	connection := must(grpc.NewClient(os.Getenv("USHER_ORGANISATION_ADDRESS"), plaintext, token))
	check := &organisation.CheckPermissionRequest{OrganisationId: platform, Permission: "members.read"}
	fmt.Println("allowed:", must(organisation.NewPermissionServiceClient(connection).CheckPermission(ctx, check)).Allowed)
	list := &organisation.ListMembershipsRequest{OrganisationId: platform}
	for _, member := range must(organisation.NewMembershipServiceClient(connection).ListMemberships(ctx, list)).Memberships {
		fmt.Println("member:", member.Email)
	}

	// The first message comes at once. To follow the feed, call Recv in a loop. The stream ends when its token
	// expires: open it again, with the last cursor as After.
	watch := &organisation.WatchChangesRequest{OrganisationId: platform}
	feed := must(organisation.NewChangeServiceClient(connection).WatchChanges(ctx, watch))
	fmt.Println("cursor:", must(feed.Recv()).Cursor)
}

// bearer adds a current access token to every call, unary or streaming.
// Over TLS, use oauth.TokenSource from google.golang.org/grpc/credentials/oauth instead.
type bearer struct{ tokens oauth2.TokenSource }

func (b bearer) GetRequestMetadata(context.Context, ...string) (map[string]string, error) {
	token, err := b.tokens.Token()
	if err != nil {
		return nil, err
	}
	return map[string]string{"authorization": "Bearer " + token.AccessToken}, nil
}

func (bearer) RequireTransportSecurity() bool { return false }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
