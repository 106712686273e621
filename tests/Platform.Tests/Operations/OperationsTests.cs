using Actors.Api.Operations;
using Actors.Api.Settings;
using Actors.Operations;
using Microsoft.Extensions.Configuration;

namespace Actors.Platform.Tests.Operations;

public sealed class OperationsTests(SharedApiFactory api)
{
    private static readonly DateTimeOffset s_now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly ProcessInfo s_process = new(
        "a-1",
        ProcessRole.Standalone,
        "a",
        "/data",
        "1.0",
        s_now,
        s_now,
        1,
        5_000_000_000,
        SendsMail: true
    );

    [Fact]
    public void Settings_ContainingSecrets_DoNotRevealThem()
    {
        string[] secrets =
        [
            "Admin:Token",
            "Oidc:ClientSecret",
            "Secrets:Key",
            "Secrets:PreviousKey",
            "ConnectionStrings:Redis",
            "MAIL_USERNAME",
            "MAIL_PASSWORD",
            "Otlp:Headers",
            "Outbound:Proxy",
            "Kestrel:Certificates:Default:Password",
            .. ModuleFacts.All.SelectMany(module => module.SecretSettings),
        ];
        string[] addresses =
        [
            "Oidc:Authority",
            "Otlp:Endpoint",
            "Cors:Origins:0",
            .. ModuleFacts.All.SelectMany(module => module.AddressSettings),
        ];
        var services = new ServiceCollection();
        KnownSettings
            .Create(ApiModules.All)
            .BindAndValidate(
                new ConfigurationBuilder()
                    .AddCommandLine([
                        "--ConnectionStrings:Actors=Host=db;Password=hush",
                        .. secrets.Select(name => $"--{name}=hush-long-enough-for-a-key"),
                        .. addresses.Select(name => $"--{name}=https://hush:hush@example.org/?key=hush"),
                    ])
                    .Build(),
                services
            );

        var shown = services.GetSettings<EffectiveSettings>().All.ToList();

        Assert.DoesNotContain("hush", JsonSerializer.Serialize(shown), StringComparison.Ordinal);
        Assert.Equal(
            1 + secrets.Length + addresses.Length,
            shown.Count(setting => setting is { Value: not null, Sources.Count: 1 })
        );
    }

    [Theory]
    [InlineData(365, 10, 6, "expires at")]
    [InlineData(365, -2, 6, "expired at")]
    [InlineData(365, 20, 6, null)]
    [InlineData(365, 10, 60, null)]
    [InlineData(2, 1, 0, null)]
    public async Task Status_OfAKeyNearItsExpiry_WarnsIfItIsInUse(int age, int daysLeft, int daysUnused, string? words)
    {
        var (now, id) = (api.Services.GetRequiredService<TimeProvider>().GetUtcNow(), $"{Guid.NewGuid():N}");
        var token = new ApiToken(
            id,
            "Portal",
            ["admin"],
            [.. Guid.NewGuid().ToByteArray()],
            now.AddDays(-age),
            RevokedAt: null,
            now.AddDays(daysLeft)
        );
        var tokens = api.Services.GetRequiredService<TokenStore>();
        await tokens.InsertAsync(token, CancellationToken.None);
        await api
            .Services.GetRequiredService<Tables>()
            .WriteAsync(
                "UPDATE api_token SET used_at = @at WHERE id = @id",
                new { id, at = now.AddDays(-daysUnused) },
                CancellationToken.None
            );

        var status = await api.Services.GetRequiredService<StatusService>().ReadStatusAsync(CancellationToken.None);
        await tokens.RevokeAsync(id, now, CancellationToken.None);

        var finding = status.Findings.SingleOrDefault(found => found.Detail == $"/console/tokens#{id}");
        Assert.Equal(words is not null, finding is not null);
        Assert.Contains(words ?? "", finding?.Message.En ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public void Status_ReportsEachProblemAndHowToFixIt()
    {
        var stored = new StoredStatus(1_000, new(5, 0, 0, 0), new(5, 0, 0, null), new(s_now.AddDays(-1), "ada"));
        var healthy = new StatusReport(s_now, [s_process], GrainsAnswer: true, WriteProblem: null, stored)
        {
            Checks = [.. api.Services.GetServices<StatusCheck>().Where(check => check.Product is null)],
        };
        (string Words, StatusReport Status)[] cases =
        [
            ("silo is not responding", healthy with { GrainsAnswer = false }),
            (
                "stopped responding",
                healthy with
                {
                    Processes = [s_process, s_process with { SeenAt = s_now.AddMinutes(-1), FreeBytes = 0 }],
                }
            ),
            (
                "9 s ahead of",
                healthy with
                {
                    Processes = [s_process with { ClockAheadSeconds = 9 }, s_process with { ClockAheadSeconds = 1 }],
                }
            ),
            ("Redis is not responding", healthy with { Redis = new(Responds: false, s_now.AddDays(-2)) }),
            ("Redis had lost", healthy with { Redis = new(Responds: true, s_now.AddHours(-2)) }),
            ("9 s behind", healthy with { Processes = [s_process with { ClockAheadSeconds = -9 }] }),
            ("different versions", healthy with { Processes = [s_process, s_process with { Version = "1.1" }] }),
            ("no process sends", healthy with { Processes = [s_process with { SendsMail = false }] }),
            ("rejecting writes", healthy with { WriteProblem = "full" }),
            ("database is not responding", healthy with { Stored = null }),
            ("nearly full", healthy with { Stored = stored with { DatabaseBytes = 3_000_000_000 } }),
            ("emails are late", healthy with { Stored = stored with { Mail = new(1, 0, 1, 0) } }),
            ("webhook cannot deliver", healthy with { Stored = stored with { Webhooks = new(1, 1, 1, null) } }),
            ("events are late", healthy with { Stored = stored with { Webhooks = new(1, 0, 1, null) } }),
            ("2 erasures keep failing", healthy with { Stored = stored with { FailingErasures = 2 } }),
            ("not encrypted", healthy with { Stored = stored with { SecretsAreUnencrypted = true } }),
            ("database is damaged", healthy with { Stored = null, Damage = new(s_now, "actors restore") }),
            ("requests keep failing", healthy with { Processes = [s_process with { FailingRequests = ["GET /"] }] }),
            ("Scans at the doors", healthy with { Processes = [s_process with { FailingRequests = ["scans"] }] }),
            ("date has jumped", healthy with { Stored = stored with { ExpectedTime = s_now.AddYears(-5) } }),
            ("was set back", healthy with { Stored = stored with { ClockSetBack = new(s_now.AddHours(1), s_now) } }),
            ("most browsers", healthy with { DeviceTime = new(s_now.AddHours(1), DeviceCount: 2) }),
            ("certificate expires", healthy with { Certificates = [Certificate(daysLeft: 20)] }),
            ("certificate expired", healthy with { Certificates = [Certificate(daysLeft: -1)] }),
            (
                "cannot be loaded",
                healthy with
                {
                    Certificates = [Certificate(daysLeft: 30) with { Problem = "No key" }],
                }
            ),
            ("last backup failed", healthy with { BackupProblem = "full" }),
            ("another machine failed", healthy with { Stored = stored with { ExternalBackupProblem = "401" } }),
            ("move to PostgreSQL", healthy with { FormerDataPaths = ["actors.db"] }),
            ("same disk", healthy with { Stored = stored with { BackupsShareTheDisk = true } }),
            ("No backup", healthy with { Stored = stored with { LastBackup = new(s_now.AddDays(-3), "ada") } }),
        ];

        Assert.Empty(healthy.Findings);
        Assert.All(cases, testCase =>
            Assert.Contains(
                testCase.Words,
                Assert.Single(testCase.Status.Findings).Message.En,
                StringComparison.Ordinal
            )
        );
        Assert.All(cases, testCase => Assert.NotNull(testCase.Status.Findings[0].Remedy));

        static Api.Https.CertificateState Certificate(int daysLeft) =>
            new("cert.pem", s_now.AddDays(daysLeft - 90), s_now.AddDays(daysLeft), Problem: null);
    }

    [Fact]
    public void StatusFinding_IsTranslatedToAnyLanguage_ButSerializesOnlyEnglishAndFrench()
    {
        var message = Findings.Create("", FindingLevel.Ok, Translatable("Trust this server")).Message;

        Assert.Equal("Diesem Server vertrauen", message.GetText(Languages.Find("de")!));
        Assert.Equal(
            """{"en":"Trust this server","fr":"Faire confiance \u00E0 ce serveur"}""",
            JsonSerializer.Serialize(message, JsonSerializerOptions.Web)
        );
    }

    [Fact]
    public void IsRestartOf_IsTrueOnlyForAnEarlierProcessWithTheSameDataFolder()
    {
        var before = s_process with { Name = "a-0", SeenAt = s_now.AddMinutes(-1) };

        Assert.True(s_process.IsRestartOf(before));
        Assert.False(s_process.IsRestartOf(before with { DataPath = "/other" }));
        Assert.False((s_process with { StartedAt = s_now.AddHours(-1) }).IsRestartOf(before));
    }
}
