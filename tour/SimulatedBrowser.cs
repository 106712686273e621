using System.Buffers.Text;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Actors.Tour;

/// <summary>Stands in for a browser and its push service. A real portal needs none of this code.</summary>
internal sealed class SimulatedBrowser : IAsyncDisposable
{
    private readonly ECDiffieHellman _key = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
    private readonly byte[] _auth = RandomNumberGenerator.GetBytes(16);
    private readonly TaskCompletionSource<JsonNode> _push = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly WebApplication _service;

    private SimulatedBrowser()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        _service = builder.Build();
        _service.Run(ReceiveAsync);
    }

    /// <summary>What <c>PushSubscription.toJSON()</c> returns in a browser.</summary>
    public object Subscription =>
        new
        {
            endpoint = $"{_service.Urls.Single()}/{Convert.ToHexString(_auth, 0, 4)}",
            keys = new { p256dh = Base64Url.EncodeToString(PublicKey), auth = Base64Url.EncodeToString(_auth) },
        };

    public Task<JsonNode> FirstPush => _push.Task;

    private byte[] PublicKey
    {
        get
        {
            var point = _key.ExportParameters(includePrivateParameters: false).Q;
            return [4, .. point.X!, .. point.Y!];
        }
    }

    public static async Task<SimulatedBrowser> StartAsync(CancellationToken cancellationToken)
    {
        var browser = new SimulatedBrowser();
        await browser._service.StartAsync(cancellationToken);
        return browser;
    }

    public async ValueTask DisposeAsync()
    {
        await _service.DisposeAsync();
        _key.Dispose();
    }

    private async Task ReceiveAsync(HttpContext http)
    {
        using var body = new MemoryStream();
        await http.Request.Body.CopyToAsync(body, http.RequestAborted);
        _push.TrySetResult(Decrypt(body.ToArray()));
        http.Response.StatusCode = StatusCodes.Status201Created;
    }

    /// <summary>Decrypts a message of one record (RFC 8291, section 3.4).</summary>
    private JsonNode Decrypt(byte[] message)
    {
        var salt = message[..16];
        var sender = message[21..86];
        var cipherText = message[86..^16];
        var tag = message[^16..];

        using var senderKey = ECDiffieHellman.Create(
            new ECParameters
            {
                Curve = ECCurve.NamedCurves.nistP256,
                Q = new() { X = sender[1..33], Y = sender[33..] },
            }
        );
        var shared = _key.DeriveRawSecretAgreement(senderKey.PublicKey);
        var secret = Derive(shared, 32, _auth, [.. "WebPush: info\0"u8, .. PublicKey, .. sender]);
        var nonce = Derive(secret, 12, salt, [.. "Content-Encoding: nonce\0"u8]);
        using var cipher = new AesGcm(Derive(secret, 16, salt, [.. "Content-Encoding: aes128gcm\0"u8]), tag.Length);
        var record = new byte[cipherText.Length];
        cipher.Decrypt(nonce, cipherText, tag, record);

        // The text is followed by the delimiter 2, and by padding.
        return JsonNode.Parse(record.AsSpan(0, Array.LastIndexOf(record, (byte)2)))!;

        static byte[] Derive(byte[] key, int length, byte[] salt, byte[] info) =>
            HKDF.DeriveKey(HashAlgorithmName.SHA256, key, length, salt, info);
    }
}
