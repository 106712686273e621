namespace Actors.Api.Hubs;

/// <summary>
/// What a request to a hub has proved access to. A connection belongs to its subject, and counts against it.
/// </summary>
/// <param name="Hub">The hub's path.</param>
/// <param name="Id">
/// Identifies a user, reader, terminal, sign-in session or meeting. It does not change when a token is renewed.
/// </param>
/// <param name="IsAnonymous">Whether the request had no credential, so that anyone can make up such a subject.</param>
/// <param name="Network">
/// The request's <see cref="ClientNetworks.GetSiteKey"/>. A connection must not read it from the
/// <see cref="HttpContext"/>, which is not thread-safe and is still in use when the connection starts.
/// </param>
internal sealed record HubSubject(string Hub, string Id, bool IsAnonymous, string Network)
{
    public string Key => $"{Hub} {Id}";
}
