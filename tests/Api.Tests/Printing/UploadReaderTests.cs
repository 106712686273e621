using Actors.Api.Printing;
using Microsoft.AspNetCore.Http;

namespace Actors.Api.Tests.Printing;

/// <summary>Tests the reader for multipart uploads with valid and corrupted bodies.</summary>
public sealed class UploadReaderTests
{
    private const int Inputs = 200_000;
    private const string Type = "multipart/form-data; boundary=cut";
    private const string Part =
        "--cut\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.pdf\"\r\n"
        + "Content-Type: application/pdf\r\n\r\n%PDF-1.4 \r\n--cu it\r\n";
    private const string Note = "--cut\r\nContent-Disposition: form-data; name=\"note\"\r\n\r\nhello\r\n";
    private const string End = "--cut--\r\n";

    private readonly PrintingOptions _options = new() { MaxSize = 60 };

    [Fact]
    public async Task Receive_AFileAmongOtherParts_StoresItUnchanged()
    {
        var (length, isAccepted, written) = await ReceiveAsync(Encoding.ASCII.GetBytes(Note + Part + End), Type);
        Assert.True(isAccepted);
        Assert.Equal("%PDF-1.4 \r\n--cu it", Encoding.ASCII.GetString(written));
        Assert.Equal(written.Length, length);
    }

    [Fact]
    public async Task Receive_FuzzedBodies_ReportsTheStoredLengthOrRejects()
    {
        string[] seeds = [Note + Part + End, Part + End, Part + Part + End, Part, Note + End, Part + Note + End];
        var accepted = 0;
        await Parallel.ForAsync(
            0,
            Environment.ProcessorCount,
            TestContext.Current.CancellationToken,
            async (worker, _) =>
            {
                var random = new Random(worker);
                for (var i = worker; i < Inputs; i += Environment.ProcessorCount)
                {
                    var body = Encoding.ASCII.GetBytes(seeds[i % seeds.Length]);
                    for (var change = random.Next(4); change > 0; change--)
                    {
                        body[random.Next(body.Length)] = (byte)random.Next(256);
                    }

                    var cut = random.Next(4) == 0 ? random.Next(body.Length) : body.Length;
                    var type = random.Next(100) == 0 ? Type[..random.Next(Type.Length)] : Type;
                    var (length, isAccepted, written) = await ReceiveAsync(body[..cut], type);
                    if (isAccepted)
                    {
                        Assert.Equal(written.Length, length);
                        Interlocked.Increment(ref accepted);
                    }
                }
            }
        );

        Assert.InRange(accepted, Inputs / 100, Inputs);
    }

    private async Task<(long Length, bool IsTaken, byte[] Written)> ReceiveAsync(byte[] body, string type)
    {
        using var written = new MemoryStream();
        var http = new DefaultHttpContext
        {
            Request =
            {
                Body = new MemoryStream(body),
                ContentType = type,
                ContentLength = body.Length,
            },
        };
        var (length, problem) = await UploadReader.ReceiveAsync(http, () => written, _options);
        return (length, problem is null, written.ToArray());
    }
}
