namespace Actors.Platform.Tests.Mail;

public sealed class SmtpRepliesTests
{
    [Theory]
    [InlineData(
        SmtpStage.Recipient,
        504,
        "5.5.2 <vm>: Helo command rejected: need fully-qualified hostname",
        MailFault.HostName
    )]
    [InlineData(SmtpStage.Content, 550, "5.4.5 Daily user sending limit exceeded.", MailFault.Quota)]
    [InlineData(
        SmtpStage.Content,
        554,
        "5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException",
        MailFault.Quota
    )]
    [InlineData(
        SmtpStage.Content,
        554,
        "5.2.252 SendAsDenied; a@x.org not allowed to send as b@x.org",
        MailFault.Sender
    )]
    [InlineData(SmtpStage.Recipient, 450, "4.7.1 Too many recipients, slow down", MailFault.Busy)]
    [InlineData(
        SmtpStage.Recipient,
        421,
        "4.7.0 <unknown[10.0.0.1]>: Client host rejected: Try again later",
        MailFault.Busy
    )]
    [InlineData(SmtpStage.Recipient, 554, "5.7.1 <a@x.org>: Relay access denied", MailFault.Relay)]
    [InlineData(SmtpStage.Recipient, 550, "Mailbox unavailable: unable to relay", MailFault.Relay)]
    [InlineData(SmtpStage.Recipient, 550, "5.1.1 <a@x.org>: Sender address rejected: User unknown", MailFault.Sender)]
    [InlineData(SmtpStage.Recipient, 550, "Authentication required", MailFault.SignIn)]
    [InlineData(
        SmtpStage.Recipient,
        554,
        "5.7.1 Client host [10.0.0.1] blocked using zen.spamhaus.org",
        MailFault.Blocklist
    )]
    [InlineData(
        SmtpStage.Recipient,
        554,
        "5.7.1 <a@x.org>: Recipient address rejected: Access denied",
        MailFault.Unclear
    )]
    [InlineData(SmtpStage.Recipient, 550, "Refusé", MailFault.Unclear)]
    [InlineData(SmtpStage.Content, 554, "5.7.1 Spam message rejected", MailFault.Unclear)]
    [InlineData(SmtpStage.Sender, 550, "No such user", MailFault.Sender)]
    [InlineData(SmtpStage.Content, 554, "Message rejected: Email address is not verified.", MailFault.Sender)]
    [InlineData(SmtpStage.Content, 432, "4.3.2 STOREDRV.ClientSubmit; sender thread limit exceeded", MailFault.Busy)]
    [InlineData(SmtpStage.Recipient, 501, "5.5.2 <a_b>: Helo command rejected: Invalid name", MailFault.HostName)]
    [InlineData(SmtpStage.Content, 554, "5.2.2 mailbox full", MailFault.MailboxFull)]
    [InlineData(SmtpStage.Content, 554, "5.2.2 Submission quota exceeded", MailFault.Quota)]
    [InlineData(SmtpStage.Content, 550, "5.2.251 Sender throttled due to continuous errors.", MailFault.MailboxFull)]
    [InlineData(SmtpStage.Content, 550, "5.2.252 Sender throttled due to continuous errors.", MailFault.Sender)]
    [InlineData(SmtpStage.Content, 550, "5.2.253 Sender throttled due to continuous errors.", MailFault.AccountBlocked)]
    [InlineData(SmtpStage.Sender, 550, "5.1.8 Access denied, bad outbound sender", MailFault.AccountBlocked)]
    [InlineData(SmtpStage.Sender, 550, "5.7.0 Mail relay temporarily suspended due to abuse", MailFault.AccountBlocked)]
    [InlineData(SmtpStage.Recipient, 550, "5.7.0 Recipient address rejected: Account suspended", MailFault.Unclear)]
    [InlineData(SmtpStage.Content, 550, "5.7.30 This message didn't pass DKIM authentication.", MailFault.Sender)]
    [InlineData(SmtpStage.Content, 450, "4.2.1 Peak SMTP relay limit exceeded for customer.", MailFault.RateLimit)]
    [InlineData(SmtpStage.Sender, 421, "4.4.2 Message submission rate has exceeded the limit", MailFault.RateLimit)]
    [InlineData(SmtpStage.Recipient, 550, "5.7.1 Daily SMTP relay sending limit exceeded.", MailFault.Quota)]
    public void Classify_NotClearlyAboutTheEmail_IsAFault(SmtpStage stage, int code, string text, MailFault fault) =>
        Assert.Equal(fault, SmtpReplies.Classify(stage, code, text).Fault);

    [Theory]
    [InlineData(
        SmtpStage.Recipient,
        550,
        "5.1.1 <daily.sender@x.org>: User unknown in relay recipient table",
        SmtpVerdict.Refused
    )]
    [InlineData(SmtpStage.Recipient, 550, "Requested action not taken: mailbox unavailable", SmtpVerdict.Refused)]
    [InlineData(SmtpStage.Recipient, 552, "5.2.2 Over quota", SmtpVerdict.Refused)]
    [InlineData(SmtpStage.Recipient, 450, "4.1.2 Recipient address rejected: Domain not found", SmtpVerdict.Later)]
    [InlineData(SmtpStage.Recipient, 450, "4.2.0 Recipient address rejected: Greylisted", SmtpVerdict.Later)]
    [InlineData(SmtpStage.Sender, 552, "5.3.4 Message size exceeds fixed limit", SmtpVerdict.Refused)]
    [InlineData(SmtpStage.Content, 554, "5.7.1 Virus found", SmtpVerdict.Refused)]
    [InlineData(SmtpStage.Recipient, 501, "5.1.5 Recipient address reserved by RFC 2606", SmtpVerdict.Refused)]
    [InlineData(SmtpStage.Recipient, 555, "5.5.2 Syntax error, cannot decode response.", SmtpVerdict.Refused)]
    [InlineData(SmtpStage.Recipient, 550, "restricted characters in address", SmtpVerdict.Refused)]
    [InlineData(
        SmtpStage.Recipient,
        556,
        "5.1.10 <a@DAILY.ORG>: Recipient address rejected: Domain DAILY.ORG does not accept mail (nullMX)",
        SmtpVerdict.Refused
    )]
    [InlineData(
        SmtpStage.Recipient,
        450,
        "4.1.1 <a@x.org>: Recipient address rejected: unverified address: host x.org said: 450 daily limit",
        SmtpVerdict.Later
    )]
    [InlineData(
        SmtpStage.Content,
        554,
        "5.2.0 STOREDRV.Submission.Exception:InvalidRecipientsException",
        SmtpVerdict.Refused
    )]
    [InlineData(
        SmtpStage.Content,
        552,
        "5.7.0 This message was blocked because its content presents a potential security issue.",
        SmtpVerdict.Refused
    )]
    [InlineData(SmtpStage.Content, 552, "Message is too long.", SmtpVerdict.Refused)]
    [InlineData(SmtpStage.Recipient, 554, "5.2.2 mailbox full", SmtpVerdict.Refused)]
    [InlineData(SmtpStage.Content, 552, "5.2.2 mailbox full", SmtpVerdict.Refused)]
    [InlineData(SmtpStage.Recipient, 450, "4.2.1 The user is receiving email too quickly.", SmtpVerdict.Later)]
    public void Classify_AboutTheRecipientOrContent_IsNoFault(
        SmtpStage stage,
        int code,
        string text,
        SmtpVerdict verdict
    )
    {
        var result = SmtpReplies.Classify(stage, code, text);

        Assert.Null(result.Fault);
        Assert.Equal(verdict, result.Verdict);
    }

    [Theory]
    [InlineData("535: 5.7.8 Username and Password not accepted.", MailFault.SignIn)]
    [InlineData("535: 5.7.139 Authentication unsuccessful, the user credentials were incorrect.", MailFault.SignIn)]
    [InlineData("432: 4.7.12 A password transition is needed", MailFault.SignIn)]
    [InlineData("454: 4.7.0 Too many sign-in attempts, please try again later.", MailFault.SignInLimit)]
    [InlineData("451: 4.7.0 Temporary server error. Please try again later.", MailFault.Busy)]
    [InlineData("535: 5.7.139 Authentication unsuccessful, basic authentication is disabled.", MailFault.OAuthRequired)]
    [InlineData("535: 5.7.139 SmtpClientAuthentication is disabled for the Tenant.", MailFault.SignInNotAllowed)]
    [InlineData("534: 5.7.9 Application-specific password required.", MailFault.SignInNotAllowed)]
    public void ClassifySignIn_NamesAWrongPasswordOnlyIfTheReplyMayMeanOne(string reply, MailFault fault) =>
        Assert.Equal(fault, SmtpReplies.ClassifySignIn(reply));
}
