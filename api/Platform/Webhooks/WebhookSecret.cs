namespace Actors.Api.Webhooks;

/// <summary>A newly generated signing secret. It cannot be retrieved again.</summary>
/// <param name="Id">The webhook's ID.</param>
/// <param name="Secret">The secret for verifying signatures: whsec_ followed by the key in Base64.</param>
public sealed record WebhookSecret(string Id, string Secret);
