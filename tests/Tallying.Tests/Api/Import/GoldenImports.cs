using Actors.Api.Importing;
using Actors.Api.Problems;
using Actors.Tallying.Tests.Rules;
using Microsoft.AspNetCore.Http;

namespace Actors.Tallying.Tests.Api;

/// <summary>Sends the imports of one test, and compares the plan of each with its golden file.</summary>
/// <remarks>
/// UUIDs are derived from parsed names and addresses. If the parsing changes, a file that was imported before
/// gets second tickets, although every test that imports twice with the same code still passes.
/// </remarks>
internal sealed class GoldenImports(TallyApi api)
{
    private readonly ImportPlanWriter _writer = new();
    private int _count;

    public async Task<HttpResponseMessage> PostAsync(TallyCampaign campaign, HttpContent file, string query)
    {
        var cancellation = TestContext.Current.CancellationToken;
        using var body = new MemoryStream(await file.ReadAsByteArrayAsync(cancellation));
        var request = new DefaultHttpContext { RequestServices = api.Services }.Request;
        request.QueryString = new QueryString($"?{query}");
        request.ContentType = file.Headers.ContentType?.ToString();
        request.Body = body;
        var handler = RequestDelegateFactory.Create(
            async (HttpContext http, [AsParameters] ImportQuery options) =>
            {
                _count++;
                GoldenPlanFile.Verify(_count, await DescribePlanAsync(campaign.Slug, http, options));
            }
        );
        await handler.RequestDelegate(request.HttpContext);

        var uri = $"/api/campaigns/{campaign.Slug}/import?{query}".ToUri();
        return await campaign.StaffClient.PostAsync(uri, file, cancellation);
    }

    private async Task<string> DescribePlanAsync(string slug, HttpContext http, ImportQuery options)
    {
        var loader = api.Services.GetRequiredService<ImportPlanLoader>();
        var secret = await api.Services.GetRequiredService<CertificateSecrets>().FindAsync(slug);
        try
        {
            var table = await ImportEndpoints.ReadTableAsync(http, options, AttendeeFields.All);
            var plan = await loader.PlanAsync(slug, table, mayShowTickets: true, http.RequestAborted);
            return _writer.Write(plan!, secret!);
        }
        catch (ProblemException exception)
        {
            return $"no plan: {exception.Problem.Code}";
        }
    }
}
