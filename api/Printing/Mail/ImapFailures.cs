using System.Text.RegularExpressions;
using MailKit;
using MailKit.Net.Imap;
using MailKit.Security;

namespace Actors.Api.Printing;

/// <summary>Recognises the answers of an IMAP server that is throttling or unavailable.</summary>
internal static partial class ImapFailures
{
    private const RegexOptions Options =
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase;

    private static readonly TimeSpan s_maxBackoff = TimeSpan.FromHours(1);

    /// <summary>Returns whether the server refuses for now, whatever the email or the credentials are.</summary>
    /// <remarks>
    /// RFC 5530 has UNAVAILABLE, INUSE, LIMIT and OVERQUOTA, which Gmail also uses for its bandwidth limit. Exchange
    /// sends no code, and MailKit reports only the text of a refused sign-in.
    /// </remarks>
    public static bool IsServerBusy(Exception exception) =>
        exception switch
        {
            ImapCommandException
            {
                ErrorType: CommandErrorType.TemporaryFailure
                    or CommandErrorType.InUse
                    or CommandErrorType.LimitExceeded
                    or CommandErrorType.QuotaExceeded
            } => true,
            ImapCommandException or ImapProtocolException or AuthenticationException => BusyTextRegex()
                .IsMatch(exception.Message),
            _ => false,
        };

    /// <summary>Returns how long Exchange Online asks a client to wait, or zero.</summary>
    public static TimeSpan GetBackoff(Exception exception)
    {
        var digits = BackoffRegex().Match(exception.Message).Groups["milliseconds"].Value;
        return int.TryParse(digits, CultureInfo.InvariantCulture, out var milliseconds)
            ? TimeSpan.FromMilliseconds(Math.Min(milliseconds, s_maxBackoff.TotalMilliseconds))
            : TimeSpan.Zero;
    }

    /// <summary>The texts of Exchange Online, Gmail and Dovecot.</summary>
    [GeneratedRegex(
        "throttled|unavailable|temporar|exceeded command or bandwidth|too many simultaneous connections"
            + "|maximum number of connections",
        Options
    )]
    private static partial Regex BusyTextRegex();

    [GeneratedRegex("Suggested Backoff Time: (?<milliseconds>[0-9]+) milliseconds", Options)]
    private static partial Regex BackoffRegex();
}
