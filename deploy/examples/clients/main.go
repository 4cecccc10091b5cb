// Checks a permission, and lists the platform's staff. docs/integrate/clients.md shows how to run it.
package main

import (
	"context"
	"fmt"
	"net/url"
	"os"

	organisation "example/usher/organisation/v1"
	"golang.org/x/oauth2/clientcredentials"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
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
	tokens := account.TokenSource(ctx)
	// Over TLS, use grpc.WithPerRPCCredentials(oauth.TokenSource{TokenSource: tokens}) instead.
	bearer := grpc.WithUnaryInterceptor(func(ctx context.Context, method string, request, reply any,
		connection *grpc.ClientConn, invoke grpc.UnaryInvoker, options ...grpc.CallOption) error {
		token, err := tokens.Token()
		if err != nil {
			return err
		}
		ctx = metadata.AppendToOutgoingContext(ctx, "authorization", "Bearer "+token.AccessToken)
		return invoke(ctx, method, request, reply, connection, options...)
	})

	platform := "00000000-0000-0000-0000-000000000000"
	connection := must(grpc.NewClient(os.Getenv("USHER_ORGANISATION_ADDRESS"), plaintext, bearer))
	check := &organisation.CheckPermissionRequest{OrganisationId: platform, Permission: "members.read"}
	fmt.Println("allowed:", must(organisation.NewPermissionServiceClient(connection).CheckPermission(ctx, check)).Allowed)
	list := &organisation.ListMembershipsRequest{OrganisationId: platform}
	for _, member := range must(organisation.NewMembershipServiceClient(connection).ListMemberships(ctx, list)).Memberships {
		fmt.Println("member:", member.Email)
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
