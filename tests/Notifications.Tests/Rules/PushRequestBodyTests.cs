using Lib.Net.Http.EncryptedContentEncoding;

namespace Actors.Notifications.Tests.Rules;

public sealed class PushRequestBodyTests
{
    [Fact]
    public async Task Send_EncryptedBody_NeverBlocksAThreadOnTheConnection()
    {
        await using var harness = await PushSenderHarness.StartAsync();
        var message = harness.CreateMessageForNewDevice();

        // The first message prepares the signer, which the handler needs.
        await harness.SendAsync(message);
        await using var connection = new AsyncOnlyStream();
        using var http = new HttpClient(new PushSender.RequestHandler(harness.Sender, new CopyingHandler(connection)));
        using var body = new Aes128GcmEncodedContent(new StringContent("hello"), new byte[16], "key");

        using var response = await http.PostAsync(message.Endpoint, body, TestContext.Current.CancellationToken);

        Assert.Equal(body.Headers.ContentLength, connection.Length);
    }

    private sealed class CopyingHandler(Stream connection) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            await request.Content!.CopyToAsync(connection, cancellationToken);
            return new HttpResponseMessage();
        }
    }

    /// <summary>Refuses the synchronous call with which the library writes the header of an encrypted body.</summary>
    private sealed class AsyncOnlyStream : MemoryStream
    {
        public override void WriteByte(byte value) => throw new NotSupportedException("This write would block.");
    }
}
