using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Actors.Api.Hosting;

/// <summary>
/// Keeps each OpenAPI document until the organisation's name or modules change. Anyone can request a document, and
/// generating it takes about half a second of CPU time.
/// </summary>
internal sealed class ApiDocumentCache(IServiceProvider services, OrganisationProvider organisation)
{
    private readonly Dictionary<string, Entry> _entries = new(StringComparer.Ordinal);
    private readonly Lock _lock = new();

    public Task<byte[]> GetJsonAsync(string name)
    {
        lock (_lock)
        {
            var profile = organisation.Current;
            if (!_entries.TryGetValue(name, out var entry) || entry.Profile != profile)
            {
                entry = new(profile, Task.Run(() => GenerateAsync(name)));
                _entries[name] = entry;
            }

            return entry.Json;
        }
    }

    private async Task<byte[]> GenerateAsync(string name)
    {
        var document = await services.GetRequiredKeyedService<IOpenApiDocumentProvider>(name).GetOpenApiDocumentAsync();
        return Encoding.UTF8.GetBytes(await document.SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_1));
    }

    private sealed record Entry(OrganisationProfile Profile, Task<byte[]> Json);
}
