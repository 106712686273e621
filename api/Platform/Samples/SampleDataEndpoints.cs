using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Samples;

/// <summary>Registers the services and routes that add and remove sample data.</summary>
internal static class SampleDataEndpoints
{
    private const string Path = "/api/sample-data";
    private const string Tag = "Organisation";

    public static void AddSampleData(this IServiceCollection services) =>
        services.AddSingleton<SampleSetStore>().AddSingleton<SampleDataService>();

    public static void MapSampleData(this IEndpointRouteBuilder app)
    {
        app.MapGet(Path, GetAsync)
            .RequireScope(Scopes.Admin)
            .WithTags(Tag)
            .WithName("getSampleData")
            .WithSummary("Returns the state of the sample data, with links to try each sample.");
        app.MapPut(Path, AddAsync)
            .RequireScope(Scopes.Admin)
            .WithTags(Tag)
            .WithName("addSampleData")
            .WithAuditAction(PlatformAudit.AddSampleData)
            .WithSummary("Adds a sample to each module that is switched on and has none yet.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        app.MapDelete(Path, RemoveAsync)
            .RequireScope(Scopes.Admin)
            .WithTags(Tag)
            .WithName("removeSampleData")
            .WithAuditAction(PlatformAudit.RemoveSampleData)
            .WithSummary("Deletes all samples, with everything that was added to them.");
    }

    private static Task<SampleDataInfo> GetAsync(HttpContext http, Caller caller, SampleDataService samples) =>
        samples.GetAsync(caller, http.GetStaffApiLanguage(), http.RequestAborted);

    private static async Task<SampleDataInfo> AddAsync(HttpContext http, Caller caller, SampleDataService samples)
    {
        await samples.AddSampleDataAsync(caller, http.GetStaffApiLanguage());
        return await GetAsync(http, caller, samples);
    }

    private static async Task<NoContent> RemoveAsync(Caller caller, SampleDataService samples)
    {
        await samples.RemoveSampleDataAsync(caller);
        return TypedResults.NoContent();
    }
}
