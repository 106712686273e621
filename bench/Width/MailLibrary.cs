using Actors.Bench.SignUps;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Actors.Bench.Width;

/// <summary>
/// Sends emails with MailKit alone, on one connection. The CPU time includes that of the receiving sink.
/// </summary>
internal static class MailLibrary
{
    private const int Emails = 2_000;

    /// <summary>About the size of a ticket's QR code and PDF.</summary>
    private const int AttachmentBytes = 10_000;

    public static Floor Floor { get; } = new("MailKit", MeasureAsync);

    private static async Task<double> MeasureAsync()
    {
        using var sink = new MailSink();
        using var client = new SmtpClient();
        await client.ConnectAsync("127.0.0.1", sink.Port, SecureSocketOptions.None);
        var people = People.Generate(Emails, seed: 2);
        var before = Environment.CpuUsage.TotalTime;
        foreach (var person in people)
        {
            var body = new BodyBuilder { TextBody = $"Hello {person.Name}", HtmlBody = $"<p>Hello {person.Name}</p>" };
            body.Attachments.Add("ticket.pdf", new byte[AttachmentBytes]);
            using var message = new MimeMessage(
                [MailboxAddress.Parse("library@example.org")],
                [MailboxAddress.Parse(person.Email)],
                "Your ticket",
                body.ToMessageBody()
            );
            await client.SendAsync(message);
        }

        return (Environment.CpuUsage.TotalTime - before).TotalMilliseconds / Emails;
    }
}
