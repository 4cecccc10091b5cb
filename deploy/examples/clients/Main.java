// Checks a permission, and lists the platform's staff. docs/integrate/clients.md shows how to run it.
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.UUID;
import okhttp3.FormBody;
import okhttp3.Request;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.*;
import org.openapitools.client.model.*;

public class Main {
  static String token;
  static Instant renewAt = Instant.MIN;

  // In a Spring service, ask its OAuth2AuthorizedClientManager instead.
  static synchronized String currentToken(ApiClient client) {
    if (Instant.now().isBefore(renewAt)) return token;
    var form = new FormBody.Builder().add("grant_type", "client_credentials").add("audience", "usher")
        .add("client_id", System.getenv("CLIENT_ID")).add("client_secret", System.getenv("CLIENT_SECRET")).build();
    var request = new Request.Builder().url(client.getBasePath() + "/oauth2/token").post(form).build();
    try (var response = client.getHttpClient().newCall(request).execute()) {
      var body = response.body().string();
      if (!response.isSuccessful()) throw new IOException(body);
      var tokens = JsonParser.parseString(body).getAsJsonObject();
      token = tokens.get("access_token").getAsString();
      renewAt = Instant.now().plusSeconds(tokens.get("expires_in").getAsLong() - 60);
      return token;
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  public static void main(String[] arguments) throws Exception {
    var client = new ApiClient().setBasePath(System.getenv("USHER_URL"));
    client.setBearerToken(() -> currentToken(client));

    var platform = "00000000-0000-0000-0000-000000000000";
    var check = new CheckPermissionsRequestChecksInner().organisationId(UUID.fromString(platform)).permission("members.read");
    var results = new PermissionsApi(client).checkPermissions(new CheckPermissionsRequest().addChecksItem(check)).execute();
    System.out.println("allowed: " + results.getAllowed().get(0));
    for (var member : new MembersApi(client).listMembers(platform).execute().getMembers()) {
      System.out.println("member: " + member.getEmail());
    }
  }
}
