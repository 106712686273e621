using Actors.Api.Auth;
using Microsoft.AspNetCore.Identity;

namespace Actors.Platform.Tests.Auth;

/// <summary>
/// Fills the queue of password checks with wrong sign-ins, while a gate holds the checks that are running.
/// </summary>
[Slow]
public sealed class SignInFloodTests
{
    private const string Email = "ada@example.org";
    private const int Capacity = 64;
    private const int Excess = 3;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("2001:db8:1:2{0:x2}::1", "2001:db8:1:2ff::1", true)]
    [InlineData("10.{0}.0.1", "192.0.2.1", true)]
    [InlineData("2001:db8:1:{0:x2}00::1", "2001:db8:2::1", false)]
    public async Task SignIn_WhileStrangersFillTheQueue_Succeeds(string strangers, string address, bool isKnownBrowser)
    {
        using var hasher = new GatedHasher();
        await using var server = await ApiServer.StartAsync(hasher.AddTo);
        using var knownBrowser = new StaffBrowser(server.CreateClientFromIpAddress(address));
        using var newBrowser = new StaffBrowser(server.CreateClientFromIpAddress(address));
        await JoinAsync(server, knownBrowser);
        hasher.Gate.Reset();
        var flood = Enumerable
            .Range(0, Math.Max(1, Environment.ProcessorCount / 2) + Capacity + Excess)
            .Select(index => GuessAsync(server, string.Format(CultureInfo.InvariantCulture, strangers, index)))
            .ToList();
        Task<string?> signIn;
        try
        {
            await Poll.UntilAsync(() => CountCompleted(flood) == Excess, Cancellation);

            // The sign-in has reached the queue when one more request is rejected.
            signIn = (isKnownBrowser ? knownBrowser : newBrowser).TrySignInAsync(Email);
            await Poll.UntilAsync(() => CountCompleted([.. flood, signIn]) > Excess, Cancellation);
        }
        finally
        {
            hasher.Gate.Set();
        }

        await Task.WhenAll(flood);
        Assert.Null(await signIn);
    }

    private static int CountCompleted(List<Task<string?>> requests) => requests.Count(request => request.IsCompleted);

    private static async Task<string?> GuessAsync(ApiServer server, string address)
    {
        using var stranger = new StaffBrowser(server.CreateClientFromIpAddress(address));
        return await stranger.TrySignInAsync("unknown@example.org");
    }

    private static async Task JoinAsync(ApiServer server, StaffBrowser browser)
    {
        using var admin = server.CreateClient();
        var request = new InviteStaffRequest(Email, "Ada Lovelace", [new("auditor", [], ExpiresAt: null)]);
        using var invitation = await admin.PostAsJsonAsync("/api/staff", request, Cancellation);
        Assert.Null(await browser.TryUseLinkAsync((string)(await invitation.ReadJsonAsync())["url"]!));
    }

    /// <summary>
    /// Holds each new password hash until the gate opens. A sign-in to an unknown account computes one.
    /// </summary>
    private sealed class GatedHasher()
        : PasswordHasher<object>(Options.Create(new PasswordHasherOptions { IterationCount = 1 })),
            IDisposable
    {
        public ManualResetEventSlim Gate { get; } = new(initialState: true);

        public void AddTo(IServiceCollection services) => services.AddSingleton<IPasswordHasher<object>>(this);

        public override string HashPassword(object user, string password)
        {
            Gate.Wait();
            return base.HashPassword(user, password);
        }

        public void Dispose() => Gate.Dispose();
    }
}
