namespace Actors.Api.Cli;

/// <summary>An HTTP client with admin rights for the API process that uses a data folder.</summary>
/// <param name="PublicUrl">The base URL for links, without a trailing slash.</param>
internal sealed record ServerConnection(HttpClient Client, string PublicUrl) : IDisposable
{
    public void Dispose() => Client.Dispose();
}
