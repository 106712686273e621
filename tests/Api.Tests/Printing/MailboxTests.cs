using System.Diagnostics;
using Actors.Api.Printing;
using MailKit;
using MailKit.Net.Imap;
using MailKit.Search;
using MailKit.Security;
using MimeKit;

namespace Actors.Api.Tests.Printing;

/// <summary>Printing by mail, with Dovecot as the mailbox and a real SMTP server for the answers.</summary>
public sealed class MailboxTests
{
    private const string Passed = "Authentication-Results: mx.test; spf=pass smtp.mailfrom=example.org; dmarc=pass (p=NONE) header.from=example.org\r\n";
    private const string Ann = "From: Ann <Ann@Example.org>\r\n";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Passed + Ann, "ann@example.org")]
    [InlineData(Passed + Ann + "Auto-Submitted: no\r\n", "ann@example.org")]
    [InlineData(Ann, null)]
    [InlineData("Authentication-Results: mx.test; dmarc=fail header.from=example.org\r\n" + Passed + Ann, null)]
    [InlineData("Authentication-Results: mx.evil; dmarc=pass header.from=example.org\r\n" + Ann, null)]
    [InlineData("Authentication-Results: mx.test; dmarc=pass header.from=evil.org\r\n" + Ann, null)]
    [InlineData("Authentication-Results: mx.test; spf=fail (dmarc=pass header.from=example.org) smtp.mailfrom=a\r\n" + Ann, null)]
    [InlineData(Passed + Ann + "From: eve@example.org\r\n", null)]
    [InlineData(Passed + "From: ann@example.org, eve@example.org\r\n", null)]
    [InlineData(Passed + Ann + "Auto-Submitted: auto-replied\r\n", null)]
    [InlineData(Passed + Ann + "Precedence: bulk\r\n", null)]
    [InlineData(Passed + Ann + "List-Id: <all.example.org>\r\n", null)]
    [InlineData("Return-Path: <>\r\n" + Passed + Ann, null)]
    public void Sender_OfAMail_IsAPersonForWhomTheProviderVouches(string headers, string? expected) =>
        Assert.Equal(expected, PrintMailbox.SenderOf(HeaderList.Load(new MemoryStream(Encoding.ASCII.GetBytes(headers + "\r\n")), Cancel), "mx.test"));

    [Fact]
    public async Task Member_WhoConfirmedHisAddress_IsAnsweredWithPins_AndNobodyElseAtAll()
    {
        using var folder = new Samples();
        var port = LoopbackPorts.Next();
        using var dovecot = await StartDovecotAsync(folder, port);
        try
        {
            await using var smtp = await MailServer.StartAsync();
            await using var server = await ApiProcess.StartAsync(
                Cancel, "--Mailbox:Host=127.0.0.1", $"--Mailbox:Port={port}", "--Mailbox:Address=print@counter.test", "--Mailbox:Password=right", "--Mailbox:AuthServId=mx.test",
                "--Mailbox:Interval=00:00:01", "--Mail:Host=127.0.0.1", $"--Mail:Port={smtp.Port}", "--Mail:Security=none", "--Mail:From=counter@counter.test");
            using var client = server.CreateClient();
            (await client.PostAsJsonAsync("/api/print/members", new { surname = "Ann", unionNumber = "7" }, Cancel)).EnsureSuccessStatusCode();
            using var made = await client.PostAsJsonAsync("/api/print/printers", new { surname = "Ann", number = "7" }, Cancel);
            var page = $"/api/print/printers/{(await made.ReadJsonAsync())["secret"]}";
            var subject = (string)(await client.GetFromJsonAsync<JsonNode>(page, Cancel))!["mail"]!["subject"]!;
            using var imap = new ImapClient();
            await imap.ConnectAsync("127.0.0.1", port, SecureSocketOptions.None, Cancel);
            await imap.AuthenticateAsync("print@counter.test", "right", Cancel);
            var inbox = imap.Inbox!;
            (string, byte[]) essay = ("essay.pdf", PdfBuilder.Pages(2));

            await DeliverAsync(inbox, Passed + Ann, "not confirmed yet", essay);
            await DeliverAsync(inbox, Ann, subject);
            await DeliverAsync(inbox, Passed + Ann + "Reply-To: eve@example.org\r\n", $"Re: {subject}");
            var confirmed = await smtp.NextMailAsync();
            await DeliverAsync(inbox, Passed + "From: eve@example.org\r\n", "a stranger", essay);
            await DeliverAsync(inbox, Passed + Ann + "Auto-Submitted: auto-replied\r\n", "out of office", essay);
            await DeliverAsync(inbox, Passed + Ann, "please", essay, ("photo.jpg", Samples.Read("photo.jpg")), ("setup.exe", "MZ"u8.ToArray()));
            var answer = await smtp.NextMailAsync();

            Assert.Contains("now kept for ANN", (string?)confirmed["text"], StringComparison.Ordinal);
            Assert.All([confirmed, answer], mail => Assert.Equal("""["ann@example.org"]""", mail["to"]!.ToJsonString()));
            var printer = (await client.GetFromJsonAsync<JsonNode>(page, Cancel))!;
            var pins = printer["jobs"]!.AsArray().Select(job => (string?)job!["pin"]).Reverse().ToList();
            Assert.Equal(("ann@example.org", 3), ((string?)printer["mail"]!["from"], pins.Count));
            Assert.Equal(
                $"PIN {pins[0]}: essay.pdf\n\nPIN {pins[1]}: photo.jpg\n\nsetup.exe: This kind of file cannot be printed. Send it as a PDF.",
                ((string)answer["text"]!).ReplaceLineEndings("\n").Trim());
            Assert.Equal(2, (int)(await client.GetFromJsonAsync<JsonNode>($"/api/print/files/{pins[0]}", Cancel))!["pages"]!);
            await inbox.OpenAsync(FolderAccess.ReadOnly, Cancel);
            while (inbox.Count > 4)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, Cancel);
                await imap.NoOpAsync(Cancel);
            }

            Assert.Equal(4, (await inbox.SearchAsync(SearchQuery.Seen, Cancel)).Count);
        }
        finally
        {
            dovecot.Kill(entireProcessTree: true);
            await dovecot.WaitForExitAsync(CancellationToken.None);
        }
    }

    private static async Task DeliverAsync(IMailFolder inbox, string headers, string subject, params (string Name, byte[] Content)[] files)
    {
        using var message = await MimeMessage.LoadAsync(new MemoryStream(Encoding.ASCII.GetBytes($"{headers}Subject: {subject}\r\n\r\n")), Cancel);
        var body = new BodyBuilder { HtmlBody = """<img src="cid:logo">""" };
        body.LinkedResources.Add("logo.png", Samples.Read("photo.png")).ContentId = "logo";
        Array.ForEach(files, file => body.Attachments.Add(file.Name, file.Content));
        message.Body = body.ToMessageBody();
        await inbox.AppendAsync(new AppendRequest(message), Cancel);
    }

    /// <summary>As one user without rights, who is nobody where the tests are root.</summary>
    private static async Task<Process> StartDovecotAsync(Samples folder, int port)
    {
        await folder.RunAsync($$"""
            user=$([ $(id -u) = 0 ] && echo nobody || id -un)
            cat >dovecot.conf <<END
            base_dir = $PWD/run
            state_dir = $PWD/run
            log_path = $PWD/log
            protocols = imap
            listen = 127.0.0.1
            ssl = no
            mail_location = maildir:$PWD/mail
            first_valid_uid = 1
            default_login_user = $user
            default_internal_user = $user
            default_internal_group = $(id -gn $user)
            service anvil {
              chroot =
            }
            service imap-login {
              chroot =
              inet_listener imap {
                port = {{port}}
              }
            }
            passdb {
              driver = static
              args = password=right
            }
            userdb {
              driver = static
              args = uid=$user gid=$(id -gn $user) home=$PWD
            }
            END
            chown $user .
            """);
        var dovecot = Process.Start("/usr/sbin/dovecot", ["-F", "-c", Path.Combine(folder.Folder, "dovecot.conf")]);
        await folder.RunAsync($"socat -u /dev/null TCP:127.0.0.1:{port},retry=600,interval=0.1");
        return dovecot;
    }
}
