using System.Text.RegularExpressions;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;

namespace Actors.Mail;

/// <summary>
/// Decides who a refusal is about. It counts against an email only if it clearly names the recipient or the content.
/// Everything else is a fault of the installation, and its words only select the advice for staff.
/// </summary>
/// <remarks>The stage alone proves nothing: Postfix reports a refused client, name or sender at RCPT.</remarks>
public static class SmtpReplies
{
    private const int ServiceClosing = 421;
    private const int FirstPermanentCode = 500;
    private const int MaxLength = 1_000;

    private static readonly Regex s_addresses = Pattern(@"\S*@\S*");
    private static readonly Regex s_names = Pattern(@"<[^>]*>|\S*(@|://)\S*|(?-i:\b[a-z0-9.-]+\.[a-z]{2,}\b)");

    // Numbers such as 5.1.1 are the enhanced status codes of RFC 3463.

    /// <summary>
    /// The replies that Microsoft and Google document for the state of an account. Words are checked only where a
    /// status code has several meanings. The code must begin the reply, which could otherwise be quoting another server.
    /// </summary>
    private static readonly (MailFault Fault, Regex Signs)[] s_account =
    [
        (MailFault.OAuthRequired, Pattern(@"^550 5\.7\.30 (?!.*dkim)")),
        (MailFault.MailboxFull, Pattern(@"^550 5\.2\.251 |^554 5\.2\.[02] .*Submission\.Exception:QuotaExceeded")),
        (MailFault.Sender, Pattern(@"^550 5\.2\.252 ")),
        (MailFault.AccountBlocked, Pattern(@"^550 5\.(2\.25[345]|7\.70[58]) |^550 5\.1\.8 .*bad outbound")),
        (MailFault.AccountBlocked, Pattern(@"^550 5\.7\.0 .*(relay.*suspended|sending denied)")),
        (MailFault.RateLimit, Pattern(@"^450 4\.2\.1 peak smtp relay|^421 4\.4\.2 message submission rate")),
    ];

    /// <summary>The replies to a sign-in that do not mean a wrong password.</summary>
    private static readonly (MailFault Fault, Regex Signs)[] s_signIn =
    [
        (MailFault.SignInLimit, Pattern(@"\b4\.7\.0 too many (login|sign-in)")),
        (MailFault.OAuthRequired, Pattern(@"\b5\.7\.30 |\b5\.7\.139 .*basic authentication")),
        (MailFault.SignInNotAllowed, Pattern(@"\b5\.7\.139 .*(is disabled|polic|criteria)|^534\W+5\.7\.(90?|14) ")),
        // 432 4.7.12 asks for a new password (RFC 4954, section 6).
        (MailFault.Busy, Pattern(@"^4\d\d\b(?!\W+4\.7\.12 )")),
    ];

    private static readonly (MailFault Fault, Regex Signs)[] s_installation =
    [
        (MailFault.HostName, Pattern(@"\b(helo|ehlo)\b")),
        (MailFault.Encryption, Pattern(@"^538|starttls|encryption|\btls\b")),
        (MailFault.Quota, Pattern(@"^\d+ 5\.4\.5 |daily|hourly|per (day|hour)|(send\w*|submission) ?(limit|quota)")),
        (MailFault.Busy, Pattern("^4.*(thread limit|concurrent connections)")),
        (MailFault.Sender, Pattern("address is not verified|sending (paused|suspended)")),
        (MailFault.Sender, Pattern(@"^\d+ .\.1\.[78] |sender|send ?as|storedrv|from address|\b(spf|dkim|dmarc)\b")),
        (MailFault.SignIn, Pattern("^53[045]|authenticat|credentials")),
        (MailFault.Relay, Pattern("relaying|relay (access|not|denied)|(to|not) relay|rcpthosts")),
        (MailFault.Blocklist, Pattern(@"(block|black) ?list|spamhaus|\b(rbl|dnsbl|ip)\b|client host|reputation")),
    ];

    /// <summary>What follows these words can quote the recipient's domain or server, and so proves nothing.</summary>
    private static readonly Regex s_recipientVerdict = Pattern(
        @"^\d+ .\.1\.([123]|10)[ :]+recipient address rejected: (domain|unverified|undeliverable)"
            + "|^501[ :]+malformed address|InvalidRecipientsException|^5\\d+ 5\\.2\\.12[12] "
    );

    private static readonly Regex s_recipientCode = Pattern(@"^\d+ #?.\.(1\.([12346]|10)|2\.[12])\b");
    private static readonly Regex s_recipientWords = Pattern(
        "(unknown|invalid|no such|bad|unroute?able) (local )?(user|recipient|mailbox|address|domain)"
            + @"|\b(user|recipient|mailbox|address|domain)\s+(is |was )?(unknown|not found|does not exist)"
            + @"|mailbox\s+(is )?(full|unavailable|disabled|over quota)|no mailbox|gr[ae]ylist"
            + @"|5\.4\.1 recipient address rejected|recipient address rejected: need fully"
            + "|^(501|555|556) |restricted characters|could not deliver mail to"
    );

    /// <summary>
    /// A recipient's full mailbox is reported at RCPT, or with the code 552 (RFC 5321, section 4.2.2).
    /// </summary>
    private static readonly Regex s_sendersMailboxFull = Pattern(@"^554 5\.2\.2 ");

    private static readonly Regex s_size = Pattern(
        @"^5\d+ 5\.(3\.4|2\.3) |^5.*(message (size|(is )?too (large|big|long))|MaxSubmissionExceeded)"
    );

    private static readonly Regex s_content = Pattern(@"^5\d+ 5\.6\.|^5.*(virus|malware|infected|content presents)");
    private static readonly Regex s_limit = Pattern(@"quota|limit|too many|\brate\b|throttl");

    public static SmtpResult Classify(SmtpStage stage, int code, string text)
    {
        var reply = ColumnText.Truncate($"{code} {text}".ReplaceLineEndings(" "), MaxLength);

        // An address such as daily@example.org must not decide the outcome.
        var words = s_names.Replace(reply, "");
        if (Find(s_account, words) is { } accountFault)
        {
            return new(SmtpVerdict.Later, reply) { Fault = accountFault };
        }

        var fault = FindFault(stage, code, words);
        var isAddressDeferred = stage is SmtpStage.Recipient && code != ServiceClosing && !s_limit.IsMatch(words);
        var isPermanent = code >= FirstPermanentCode && fault is null or MailFault.Unclear;
        return new(isPermanent ? SmtpVerdict.Refused : SmtpVerdict.Later, reply)
        {
            Fault = fault,
            MayConcernMail = stage >= SmtpStage.Recipient,
            MayBeProvoked = fault is MailFault.Unclear || (fault is MailFault.Busy && isAddressDeferred),
        };
    }

    /// <summary>Names the fault behind an exception of <see cref="SmtpSession.SendAsync"/>.</summary>
    public static MailFault Classify(Exception exception) =>
        exception.InnerException switch
        {
            _ when exception is SignInFailedException => MailFault.SignIn,
            AuthenticationException inner => ClassifySignIn(inner.Message),
            ServiceNotAuthenticatedException inner => FindNamedFault(inner.Message) ?? MailFault.SignIn,
            SslHandshakeException or NotSupportedException => MailFault.Encryption,
            SmtpCommandException inner => Classify(SmtpStage.Connection, (int)inner.StatusCode, inner.Message).Fault
                ?? MailFault.Unclear,
            // If a server hangs up after a refused sign-in, MailKit quotes its last reply.
            SmtpProtocolException inner => Find(s_signIn, inner.Message) ?? MailFault.Connection,
            _ => MailFault.Connection,
        };

    /// <summary>Names the fault behind a refused sign-in.</summary>
    /// <param name="reply">The reply with its status code.</param>
    public static MailFault ClassifySignIn(string reply) => Find(s_signIn, reply) ?? MailFault.SignIn;

    public static string RemoveAddresses(string reply) => s_addresses.Replace(reply, "…");

    private static MailFault? FindFault(SmtpStage stage, int code, string reply)
    {
        // The size is announced with the sender.
        if (stage is not SmtpStage.Connection && s_size.IsMatch(reply))
        {
            return null;
        }

        if (stage >= SmtpStage.Recipient && s_recipientVerdict.IsMatch(reply))
        {
            return null;
        }

        if (FindNamedFault(reply) is { } named)
        {
            return named switch
            {
                MailFault.Blocklist when code < FirstPermanentCode => MailFault.Busy,
                MailFault.Sender when s_limit.IsMatch(reply) => MailFault.Quota,
                _ => named,
            };
        }

        return stage switch
        {
            _ when code == ServiceClosing => MailFault.Busy,
            SmtpStage.Sender or SmtpStage.Content when s_sendersMailboxFull.IsMatch(reply) => MailFault.MailboxFull,
            SmtpStage.Recipient when s_recipientCode.IsMatch(reply) || s_recipientWords.IsMatch(reply) => null,
            SmtpStage.Content when s_recipientCode.IsMatch(reply) || s_content.IsMatch(reply) => null,
            _ when code < FirstPermanentCode => MailFault.Busy,
            _ when s_limit.IsMatch(reply) => MailFault.Quota,
            SmtpStage.Sender => MailFault.Sender,
            _ => MailFault.Unclear,
        };
    }

    private static MailFault? FindNamedFault(string reply) => Find(s_installation, reply);

    private static MailFault? Find((MailFault Fault, Regex Signs)[] rules, string reply) =>
        rules.Where(rule => rule.Signs.IsMatch(reply)).Select(rule => (MailFault?)rule.Fault).FirstOrDefault();

    private static Regex Pattern(string pattern) =>
        new(
            pattern,
            RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
            TimeSpan.FromSeconds(5)
        );
}
