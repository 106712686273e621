using System.Buffers.Text;
using System.Diagnostics;

namespace Actors.TestKit;

/// <summary>Decrypts push messages with an independent implementation (npm http_ece) in a Node.js process.</summary>
public sealed class ReferencePushDecryptor : IAsyncDisposable
{
    private readonly SemaphoreSlim _gate = new(1, 1);
    private Process? _process;

    /// <summary>Returns the plaintext that the browser would receive.</summary>
    /// <exception cref="InvalidDataException">The body cannot be decrypted.</exception>
    public async Task<byte[]> DecryptAsync(PushDevice device, byte[] body, CancellationToken cancellationToken)
    {
        var request = JsonSerializer.Serialize(
            new
            {
                privateKey = device.PrivateKey,
                auth = Base64Url.EncodeToString(device.Auth),
                body = Base64Url.EncodeToString(body),
            }
        );
        await _gate.WaitAsync(cancellationToken);
        try
        {
            _process ??= Node.Start("tests/node/push-reader.mjs");
            await _process.StandardInput.WriteLineAsync(request.AsMemory(), cancellationToken);
            await _process.StandardInput.FlushAsync(cancellationToken);
            var line = await _process.StandardOutput.ReadLineAsync(cancellationToken)
                ?? throw new InvalidOperationException("The push reader process exited.");
            var response = JsonNode.Parse(line)!;
            return (string?)response["text"] is { } text
                ? Base64Url.DecodeFromChars(text)
                : throw new InvalidDataException((string?)response["error"]);
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_process is { } process)
        {
            process.Kill();
            await process.WaitForExitAsync();
            process.Dispose();
        }

        _gate.Dispose();
    }
}
