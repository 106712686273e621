using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace Actors.Bench.SignUps;

/// <summary>People who fill in a sign-up page, and follow the link in their email.</summary>
internal static partial class Visitors
{
    private const int SimultaneousVisitors = 100;

    private static int s_visitors;

    [GeneratedRegex(@"/events/[\w-]+/sign-ups/[\w-]+", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex LinkPattern { get; }

    /// <summary>Signs up new people, and waits for each one's ticket or notice of the waiting list.</summary>
    public static async Task SignUpAsync(ApiProcess api, MailSink mail, string slug, int people, Guid? session = null)
    {
        var answers = new ConcurrentBag<Task>();
        var options = new ParallelOptions { MaxDegreeOfParallelism = SimultaneousVisitors };
        await Parallel.ForAsync(0, people, options, async (_, cancellationToken) =>
            answers.Add(mail.ReceiveAsync(await VisitAsync(api, mail, slug, session, cancellationToken)))
        );
        await Task.WhenAll(answers);
    }

    private static async Task OpenAndPostAsync(
        HttpClient browser,
        string path,
        Dictionary<string, string> fields,
        CancellationToken cancellationToken
    )
    {
        var url = new Uri(path, UriKind.Relative);
        await browser.GetByteArrayAsync(url, cancellationToken);
        using var form = new FormUrlEncodedContent(fields);
        using var response = await browser.PostAsync(url, form, cancellationToken);
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Sends the form from a network of its own, confirms it, and returns the email address.</summary>
    private static async Task<string> VisitAsync(
        ApiProcess api,
        MailSink mail,
        string slug,
        Guid? session,
        CancellationToken cancellationToken
    )
    {
        var number = Interlocked.Increment(ref s_visitors);
        var address = $"visitor{number}@example.org";
        using var browser = api.CreateClientFrom($"127.1.{number / 250}.{(number % 250) + 1}");
        var fields = new Dictionary<string, string> { ["name"] = $"Visitor {number}", ["email"] = address };
        if (session is not null)
        {
            fields["session"] = $"{session}";
        }

        await OpenAndPostAsync(browser, $"/events/{slug}", fields, cancellationToken);
        var link = LinkPattern.Matches(await mail.ReceiveAsync(address))[0].Value;
        await OpenAndPostAsync(browser, link, [], cancellationToken);
        return address;
    }
}
