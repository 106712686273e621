namespace Actors.Platform.Tests.Limits;

/// <summary>Tests brute-force protection for short secrets: PINs, union numbers and birth dates.</summary>
public sealed class BruteForceTests : IClassFixture<BruteForceTests.Fixture>, IDisposable
{
    private const int MaxGuesses = 100;
    private const int Misses = 8;
    private const string Surname = "LOVELACE";
    private const string UnionNumber = "4711";

    private static readonly int s_maxWrongPins = new PrintingOptions().PinMisses;

    private readonly ApiServer _api;
    private readonly HttpClient _staff;

    public BruteForceTests(Fixture fixture)
    {
        fixture.Clock.ExpireFailedAttempts();
        _api = fixture.Server;
        _staff = _api.CreateClient();
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _staff.Dispose();

    [Fact]
    public async Task UnionNumbers_WhenEnumerated_AreRateLimitedOnEveryRoute()
    {
        using var stranger = _api.CreateClientFromIpAddress("192.0.2.2");
        await GuessUntilRateLimitedAsync(
            i => stranger.GetAsync($"/print/is_union_member?surname={Surname}&number={i}".ToUri(), Cancellation),
            HttpStatusCode.NotFound
        );

        // The correct number is rejected too. Otherwise, an attacker could keep guessing until one succeeded.
        using var right = await stranger.GetAsync(
            $"/print/is_union_member?surname={Surname}&number={UnionNumber}".ToUri(),
            Cancellation
        );
        await AssertRateLimitedAsync(right);
        using var file = await RegisterFileAsync(stranger);
        await AssertRateLimitedAsync(file);
        // print-api's chat bots call this route with v=1, and treat any JSON object as "is a member", even an error. So
        // the body of a rate-limited response must be "false".
        using var bot = await stranger.GetAsync(
            $"/print/is_union_member?surname={Surname}&number={UnionNumber}&v=1".ToUri(),
            Cancellation
        );
        Assert.Equal(
            (HttpStatusCode.TooManyRequests, "false"),
            (bot.StatusCode, await bot.Content.ReadAsStringAsync(Cancellation))
        );
        Assert.NotNull(bot.Headers.RetryAfter);

        // The real member, at another IP address, is not locked out.
        using var member = _api.CreateClientFromIpAddress("192.0.2.3");
        using var registered = await RegisterFileAsync(member);
        Assert.Equal(HttpStatusCode.OK, registered.StatusCode);
    }

    [Theory]
    [InlineData("192.0.2.20")]
    [InlineData("2001:db8:20::1")]
    public async Task FailedNameChecks_FromASharedAddress_DoNotLockOutOtherSurnames(string address)
    {
        using var campus = _api.CreateClientFromIpAddress(address);
        for (var i = 0; i < 4 * Misses; i++)
        {
            (await CheckMemberAsync(campus, i % 2 == 0 ? "Byron" : CreateSurname(i), $"{i}")).Dispose();
        }

        using var check = await CheckMemberAsync(campus, Surname, UnionNumber);
        Assert.Equal(HttpStatusCode.Accepted, check.StatusCode);
        await RegisterAndUploadFileAsync(campus);
        using var sameName = await CheckMemberAsync(campus, " býron", "1");
        await AssertRateLimitedAsync(sameName);
    }

    [Fact]
    public async Task NameChecks_EachWithAnotherSurname_AreRateLimited()
    {
        using var stranger = _api.CreateClientFromIpAddress("192.0.2.21");

        var allowedGuesses = await GuessUntilRateLimitedAsync(
            i => CheckMemberAsync(stranger, CreateSurname(i), UnionNumber),
            HttpStatusCode.NotFound
        );

        Assert.Equal(10 * Misses, allowedGuesses);
        using var right = await CheckMemberAsync(stranger, Surname, UnionNumber);
        await AssertRateLimitedAsync(right);
    }

    [Theory]
    [InlineData("192.0.2.24")]
    [InlineData("192.0.2.22")]
    public async Task PinGuessing_FromTwoNetworks_BlocksAPinOnlyOutsideTheNetworkThatRegisteredIt(string address)
    {
        await ReachTheGlobalPinLimitAsync("192.0.2.22", "192.0.2.23");
        using var member = _api.CreateClientFromIpAddress(address);

        var pin = await RegisterAndUploadFileAsync(member);

        using var own = await member.GetAsync($"/print/file/{pin.ToLowerInvariant()}", Cancellation);
        Assert.Equal(HttpStatusCode.OK, own.StatusCode);
        using var stranger = _api.CreateClientFromIpAddress("192.0.2.25");
        var strangersPin = await RegisterAndUploadFileAsync(stranger);
        using var foreign = await stranger.GetAsync($"/print/file/{pin}", Cancellation);
        await AssertRateLimitedAsync(foreign);
        await using var terminal = await ConnectTerminalAsync();
        var qrToken = await ReadQrTokenAsync(terminal);
        using var mixed = await PrintAsync(stranger, qrToken, strangersPin, pin);
        await AssertRateLimitedAsync(mixed);
        using var printed = await PrintAsync(member, qrToken, pin);
        Assert.Equal(HttpStatusCode.OK, printed.StatusCode);
    }

    [Fact]
    public async Task PinGuessing_FromTheMembersNetwork_FindsNoFileAndDoesNotLockTheMemberOut()
    {
        await ReachTheGlobalPinLimitAsync("192.0.2.26", "192.0.2.27");
        using var campus = _api.CreateClientFromIpAddress("192.0.2.26");
        for (var i = 0; i < 2 * s_maxWrongPins; i++)
        {
            (await campus.GetAsync($"/print/file/GUES{i:00}", Cancellation)).Dispose();
            (await campus.GetAsync($"/print/file/GUES{i:00}?surname=Byron", Cancellation)).Dispose();
        }

        var pin = await RegisterAndUploadFileAsync(campus);

        using var named = await campus.GetAsync($"/api/print/files/{pin}?surname=Lovelace", Cancellation);
        Assert.Equal(HttpStatusCode.OK, named.StatusCode);
        using var luckyGuess = await campus.GetAsync($"/print/file/{pin}", Cancellation);
        await AssertRateLimitedAsync(luckyGuess);
        for (var i = 0; i < s_maxWrongPins; i++)
        {
            (await campus.GetAsync($"/print/file/GUES{i:00}?surname=LOVELACE", Cancellation)).Dispose();
        }

        using var luckyNamedGuess = await campus.GetAsync($"/print/file/{pin}?surname=Lovelace", Cancellation);
        await AssertRateLimitedAsync(luckyNamedGuess);
    }

    [Fact]
    public async Task WrongQrTokens_FromASharedAddress_HaveAWiderLimitThatSparesClaims()
    {
        using var campus = _api.CreateClientFromIpAddress("192.0.2.28");
        var pin = await RegisterAndUploadFileAsync(campus);
        await using var terminal = await ConnectTerminalAsync();
        var qrToken = await ReadQrTokenAsync(terminal);
        using var claimed = await campus.PostAsJsonAsync("/api/print/claims", new { qrToken }, Cancellation);
        var claim = (string)(await claimed.ReadJsonAsync())["claim"]!;

        var allowedGuesses = await GuessUntilRateLimitedAsync(
            i => PrintAsync(campus, $"OOO{i:000}", pin),
            HttpStatusCode.BadRequest
        );

        using var printed = await PrintAsync(campus, claim, pin);
        Assert.Equal((10 * Misses, HttpStatusCode.OK), (allowedGuesses, printed.StatusCode));
    }

    [Fact]
    public async Task CorrectPin_BetweenWrongOnes_DoesNotResetTheLimit()
    {
        using var stranger = _api.CreateClientFromIpAddress("192.0.2.4");
        var pin = await RegisterAndUploadFileAsync(stranger);
        await GuessUntilRateLimitedAsync(
            async i =>
            {
                using var right = await stranger.GetAsync($"/print/file/{pin}".ToUri(), Cancellation);
                return await stranger.GetAsync($"/print/file/GUES{i:00}".ToUri(), Cancellation);
            },
            HttpStatusCode.NotFound
        );
        using var after = await stranger.GetAsync($"/print/file/{pin}".ToUri(), Cancellation);
        await AssertRateLimitedAsync(after);
    }

    [Fact]
    public async Task PinGuessing_FromManyAddresses_DoesNotBlockRequestsWithTheOwnersSurname()
    {
        using var owner = _api.CreateClientFromIpAddress("192.0.2.5");
        var pin = await RegisterAndUploadFileAsync(owner);
        foreach (var address in (string[])["192.0.2.6", "192.0.2.7", "192.0.2.8"])
        {
            using var stranger = _api.CreateClientFromIpAddress(address);
            await GuessUntilRateLimitedAsync(
                i => stranger.GetAsync($"/print/file/GUES{i:00}".ToUri(), Cancellation),
                HttpStatusCode.NotFound
            );
        }

        using var phone = _api.CreateClientFromIpAddress("192.0.2.9");
        using var nameless = await phone.GetAsync($"/print/file/{pin}".ToUri(), Cancellation);
        await AssertRateLimitedAsync(nameless);
        using var wrong = await phone.GetAsync($"/print/file/{pin}?surname=Byron".ToUri(), Cancellation);
        await AssertRateLimitedAsync(wrong);
        using var right = await phone.GetAsync($"/print/file/{pin}?surname=Lovelace".ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.OK, right.StatusCode);
        using var page = await phone.GetAsync($"/api/print/files/{pin}?surname=lovelace".ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.OK, page.StatusCode);

        await using var terminal = await ConnectTerminalAsync();
        var qrToken = await ReadQrTokenAsync(terminal);
        using var unnamed = await PrintAsync(phone, qrToken, pin);
        await AssertRateLimitedAsync(unnamed);
        using var printed = await phone.PostAsJsonAsync(
            "/print/qr",
            new
            {
                qr_token = qrToken,
                files = new[] { pin },
                surname = "Lovelace",
            },
            Cancellation
        );
        Assert.Equal(HttpStatusCode.OK, printed.StatusCode);
    }

    [Fact]
    public async Task PinGuessing_FromATerminalsAddress_DoesNotLockOutTheTerminal()
    {
        using var anyone = _api.CreateClient(admin: false);
        using var created = await _staff.PostAsJsonAsync("/api/print/terminals", new { name = "Hall" }, Cancellation);
        using var terminal = _api.CreateClient(admin: false);
        terminal.DefaultRequestHeaders.Authorization = new("Bearer", (string)(await created.ReadJsonAsync())["token"]!);

        var allowedGuesses = await GuessUntilRateLimitedAsync(
            i => anyone.GetAsync($"/print/file/GUESS{i % 10}", Cancellation),
            HttpStatusCode.NotFound
        );

        Assert.Equal(s_maxWrongPins, allowedGuesses);
        using var atTerminal = await terminal.GetAsync("/print/file/GUESSX", Cancellation);
        Assert.Equal(HttpStatusCode.NotFound, atTerminal.StatusCode);
    }

    [Fact]
    public async Task PinOfADeletedFile_WhenRequested_DoesNotCountAsAFailedAttempt()
    {
        using var anyone = _api.CreateClient(admin: false);
        using var registered = await RegisterFileAsync(anyone);
        var pin = (string)(await registered.ReadJsonAsync())["pin"]!;
        using var deleted = await anyone.DeleteAsync(
            $"/print/file/{pin}?surname={Surname}&number={UnionNumber}",
            Cancellation
        );
        deleted.EnsureSuccessStatusCode();

        for (var i = 0; i < 2 * s_maxWrongPins; i++)
        {
            using var gone = await anyone.GetAsync(
                $"/print/file/{(i % 2 == 0 ? pin : pin.ToLowerInvariant())}",
                Cancellation
            );
            Assert.Equal(HttpStatusCode.NotFound, gone.StatusCode);
        }
    }

    [Fact]
    public async Task BirthDateGuessing_FromOneAddress_DoesNotLockOutOtherAddresses()
    {
        using var put = await _staff.PutAsJsonAsync(
            "/api/dossiers/123-456789",
            new SampleDossier().WithDates(new DateOnly(2026, 1, 1), new DateOnly(2100, 1, 1)).Json,
            Cancellation
        );
        put.EnsureSuccessStatusCode();
        using var stranger = _api.CreateClientFromIpAddress("192.0.2.10");
        await GuessUntilRateLimitedAsync(
            i => CheckPermitAsync(stranger, $"1980-{1 + (i / 28):00}-{1 + (i % 28):00}"),
            HttpStatusCode.OK
        );

        // The limit applies to all permit checks from this address, so another permit is rejected too.
        using var another = await stranger.GetAsync(
            "/api/v1/apt_validity_check/456790/1990-12-10".ToUri(),
            Cancellation
        );
        await AssertRateLimitedAsync(another);
        using var employer = _api.CreateClientFromIpAddress("192.0.2.11");
        using var seen = await CheckPermitAsync(employer, "1990-12-10");
        Assert.Equal((HttpStatusCode.OK, "valid"), (seen.StatusCode, (string)(await seen.ReadJsonAsync())["status"]!));
    }

    [Fact]
    public async Task StaffToken_AfterManyFailedLookups_IsNotRateLimited()
    {
        for (var i = 0; i < MaxGuesses; i++)
        {
            using var permit = await _staff.GetAsync(
                $"/api/v1/apt_validity_check/{700_000 + i}/1990-12-10".ToUri(),
                Cancellation
            );
            Assert.Equal(HttpStatusCode.OK, permit.StatusCode);
            using var pin = await _staff.GetAsync($"/print/file/GU{i:0000}".ToUri(), Cancellation);
            Assert.Equal(HttpStatusCode.NotFound, pin.StatusCode);
            using var member = await _staff.GetAsync(
                $"/print/is_union_member?surname=Nobody{i}&number={i}".ToUri(),
                Cancellation
            );
            Assert.Equal(HttpStatusCode.NotFound, member.StatusCode);
        }
    }

    /// <summary>Guesses until the API returns 429, and returns the number of guesses allowed before that.</summary>
    private static async Task<int> GuessUntilRateLimitedAsync(
        Func<int, Task<HttpResponseMessage>> guess,
        HttpStatusCode wrong
    )
    {
        for (var i = 0; i < MaxGuesses; i++)
        {
            using var response = await guess(i);
            if (response.StatusCode == HttpStatusCode.TooManyRequests)
            {
                return i;
            }

            Assert.Equal(wrong, response.StatusCode);
        }

        throw new InvalidOperationException($"{MaxGuesses} wrong guesses were not rate limited.");
    }

    private static async Task AssertRateLimitedAsync(HttpResponseMessage response)
    {
        Assert.True(
            response.StatusCode == HttpStatusCode.TooManyRequests,
            $"{response.StatusCode}: {await response.Content.ReadAsStringAsync(Cancellation)}"
        );
        Assert.True(response.Headers.RetryAfter?.Delta > TimeSpan.Zero);
    }

    private async Task ReachTheGlobalPinLimitAsync(params string[] addresses)
    {
        for (var i = 0; i < new PrintingOptions().TotalPinMisses; i++)
        {
            using var stranger = _api.CreateClientFromIpAddress(addresses[i / s_maxWrongPins]);
            using var wrong = await stranger.GetAsync($"/print/file/GUES{i:00}", Cancellation);
            Assert.Equal(HttpStatusCode.NotFound, wrong.StatusCode);
        }
    }

    private async Task<WindowsTerminal> ConnectTerminalAsync()
    {
        using var created = await _staff.PostAsJsonAsync("/api/print/terminals", new { name = "Hall" }, Cancellation);
        var token = (string)(await created.ReadJsonAsync())["token"]!;
        return await WindowsTerminal.ConnectAsync(_api.BaseAddress, token, Cancellation);
    }

    private static async Task<string> ReadQrTokenAsync(WindowsTerminal terminal) =>
        (string)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!;

    private static Task<HttpResponseMessage> PrintAsync(HttpClient client, string qrToken, params string[] pins) =>
        client.PostAsJsonAsync("/print/qr", new { qr_token = qrToken, files = pins }, Cancellation);

    private static string CreateSurname(int index) => $"Nobody{(char)('a' + (index / 26))}{(char)('a' + (index % 26))}";

    private static Task<HttpResponseMessage> CheckMemberAsync(HttpClient client, string surname, string number) =>
        client.GetAsync($"/print/is_union_member?surname={surname}&number={number}", Cancellation);

    private static Task<HttpResponseMessage> CheckPermitAsync(HttpClient client, string birthDate) =>
        client.GetAsync($"/api/v1/apt_validity_check/456789/{birthDate}".ToUri(), Cancellation);

    private static Task<HttpResponseMessage> RegisterFileAsync(HttpClient client) =>
        client.PostAsJsonAsync(
            "/print/file",
            new
            {
                surname = Surname,
                number = UnionNumber,
                filename = "a.pdf",
                options = new { },
            },
            Cancellation
        );

    private static async Task<string> RegisterAndUploadFileAsync(HttpClient client)
    {
        using var registered = await RegisterFileAsync(client);
        var pin = (string)(await registered.ReadJsonAsync())["pin"]!;
        using var part = new ByteArrayContent(PdfBuilder.WithPageCount(1))
        {
            Headers = { ContentType = new("application/pdf") },
        };
        using var body = new MultipartFormDataContent { { part, "file", "a.pdf" } };
        using var uploaded = await client.PostAsync($"/print/file/{pin}".ToUri(), body, Cancellation);
        Assert.Equal(HttpStatusCode.OK, uploaded.StatusCode);
        return pin;
    }

    public sealed class Fixture : IAsyncLifetime
    {
        public ApiServer Server { get; private set; } = null!;

        internal FrozenLimiterClock Clock { get; } = new();

        public async ValueTask InitializeAsync()
        {
            Server = await ApiServer.StartAsync(Clock.RegisterServices, $"--Limits:Misses={Misses}");
            using var staff = Server.CreateClient();
            using var added = await staff.PostAsJsonAsync(
                "/api/print/members",
                new { surname = Surname, unionNumber = UnionNumber },
                Cancellation
            );
            added.EnsureSuccessStatusCode();
        }

        public ValueTask DisposeAsync() => Server.DisposeAsync();
    }
}
