using Actors.Api.Auth;
using Actors.Api.Limits;
using Actors.Api.Privacy;
using Actors.Organisations;
using Actors.Privacy;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Platform.Tests.Privacy;

public sealed class PrivacyServiceTests(SharedApiFactory api)
{
    private static readonly Caller s_officer = new("officer", "Officer", [Scopes.PrivacyManage]);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task FindPerson_WithAFailingAndACrowdedKind_ReportsBoth()
    {
        var service = CreateService(
            new FakePersonalDataHandler("failing") { Failing = { "ada" } },
            new FakePersonalDataHandler("empty"),
            new FakePersonalDataHandler("crowded", [.. Enumerable.Range(0, 101).Select(number => $"ada{number}")])
        );

        var result = await service.FindPersonAsync(s_officer, " ada ", Language.English, Cancellation);

        Assert.False(result.Complete);
        Assert.Equal(
            [("failing", 0, false, true), ("crowded", 100, true, false)],
            result.Groups.Select(group => (group.Kind, group.Records.Count, group.Truncated, group.Failed))
        );
    }

    [Fact]
    public async Task Export_WithMarkupInEveryText_EscapesItInHtmlAndKeepsItInJson()
    {
        const string Markup = "<script>é</script>";
        PersonalDataField[] item = [new(Markup, Label: null, Markup), new("day", Verbatim(Markup), DateOnly.MinValue)];
        var service = CreateService(
            new FakePersonalDataHandler(Markup, "ada")
            {
                Sections =
                [
                    new("one", Verbatim(Markup), [item]),
                    new(
                        "coded",
                        Verbatim(Markup),
                        [
                            [new("state", Label: null, "refused", TranslatableIn("state of a dossier", "Refused"))],
                        ]
                    ),
                    new("many", Verbatim(Markup), [item, item], IsTruncated: true),
                ],
            }
        );

        var html = await ExportAsync(ExportFormat.Html);
        var json = JsonNode.Parse(await ExportAsync(ExportFormat.Json))!["records"]![0]!;

        Assert.DoesNotContain("<script", html, StringComparison.Ordinal);
        Assert.Contains("<html lang=\"fr\">", html, StringComparison.Ordinal);
        Assert.Contains("<td>&lt;script&gt;é&lt;/script&gt;</td>", html, StringComparison.Ordinal);
        Assert.Equal(Markup, (string?)json["data"]!["one"]![0]![Markup]);
        Assert.Contains("<td>Refusé</td>", html, StringComparison.Ordinal);
        Assert.Equal("refused", (string?)json["data"]!["coded"]![0]!["state"]);
        Assert.Equal("0001-01-01", (string?)json["data"]!["many"]![1]!["day"]);
        Assert.Equal("many", (string?)Assert.Single(json["truncated"]!.AsArray()));

        async Task<string> ExportAsync(ExportFormat format)
        {
            RecordReference[] records = [new(Markup, "ada")];
            var french = Languages.Choose(["fr"]);
            var file = await service.ExportPersonalDataAsync(s_officer, records, format, french, Cancellation);
            return Encoding.UTF8.GetString(file.Content);
        }
    }

    [Fact]
    public void RedactedException_OmitsAllMessages()
    {
        var original = new InvalidOperationException("Lovelace", new TimeoutException("Lovelace"));

        var logged = new RedactedException(original).ToString();

        Assert.Contains(nameof(TimeoutException), logged, StringComparison.Ordinal);
        Assert.DoesNotContain("Lovelace", logged, StringComparison.Ordinal);
    }

    private PrivacyService CreateService(params IPersonalDataHandler[] handlers) =>
        new(
            handlers,
            api.Services.GetRequiredService<ErasureStore>(),
            api.Services.GetRequiredService<WithheldRecords>(),
            api.Services.GetServices<IRemoteErasures>(),
            api.Services.GetRequiredService<TeamService>(),
            api.Services.GetRequiredService<Actors.Api.Operations.BackupActions>(),
            api.Services.GetRequiredService<StaffActions>(),
            api.Services.GetRequiredService<AuditTrail>(),
            api.Services.GetRequiredService<ActionLimiter>(),
            new ExportFileWriter(
                api.Services.GetRequiredService<PublicOptions>(),
                api.Services.GetRequiredService<OrganisationProvider>(),
                TimeProvider.System
            ),
            TimeProvider.System,
            NullLogger<PrivacyService>.Instance
        );
}
