namespace Actors.Api.Cli;

/// <summary>A CLI command's connection to the running API process, with admin rights.</summary>
/// <param name="PublicUrl">The base URL for links, without a trailing slash.</param>
public sealed record ServerConnection(HttpClient Client, string PublicUrl) : IDisposable
{
    public void Dispose() => Client.Dispose();
}
