namespace Actors.TestKit;

/// <summary>How a request to <see cref="FakePretix"/> fails.</summary>
public sealed record FakePretixFault
{
    /// <summary>The request takes effect, and then the connection is closed.</summary>
    public static FakePretixFault LostAnswer { get; } = new() { DropsConnection = true };

    /// <summary>The response to send instead of processing the request.</summary>
    public FakePretixAnswer? Answer { get; init; }

    public bool DropsConnection { get; init; }

    public Task Delay { get; init; } = Task.CompletedTask;

    /// <summary>By default, a proxy's error page.</summary>
    public static FakePretixFault Status(int status, string body = "<h1>Error</h1>") =>
        new() { Answer = new(status, body) };

    public static FakePretixFault RateLimited(int seconds) =>
        new() { Answer = new(429, """{"detail":"Too many requests."}""", ("Retry-After", $"{seconds}")) };

    public static FakePretixFault Redirect(string url) => new() { Answer = new(307, "", ("Location", url)) };

    /// <summary>The request is processed when <paramref name="released"/> completes.</summary>
    public static FakePretixFault SlowUntil(Task released) => new() { Delay = released };
}
