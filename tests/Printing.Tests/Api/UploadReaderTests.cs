using Actors.Api.Printing;
using Microsoft.AspNetCore.Http;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests the reader for multipart uploads with valid and corrupted bodies.</summary>
public sealed class UploadReaderTests
{
    private const int FuzzInputCount = 10_000;
    private const string MultipartContentType = "multipart/form-data; boundary=cut";
    private const string FilePart =
        "--cut\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.pdf\"\r\n"
        + "Content-Type: application/pdf\r\n\r\n%PDF-1.4 \r\n--cu it\r\n";
    private const string NotePart = "--cut\r\nContent-Disposition: form-data; name=\"note\"\r\n\r\nhello\r\n";
    private const string ClosingBoundary = "--cut--\r\n";

    private readonly PrintingOptions _options = new() { MaxSize = 60 };

    [Fact]
    public async Task Receive_AFileAmongOtherParts_StoresItUnchanged()
    {
        var (length, isAccepted, written) = await ReceiveAsync(
            Encoding.ASCII.GetBytes(NotePart + FilePart + ClosingBoundary),
            MultipartContentType
        );
        Assert.True(isAccepted);
        Assert.Equal("%PDF-1.4 \r\n--cu it", Encoding.ASCII.GetString(written));
        Assert.Equal(written.Length, length);
    }

    [Fact]
    public async Task Receive_FuzzedBody_IsRejectedOrStoredWithTheReportedLength()
    {
        string[] seeds =
        [
            NotePart + FilePart + ClosingBoundary,
            FilePart + ClosingBoundary,
            FilePart + FilePart + ClosingBoundary,
            FilePart,
            NotePart + ClosingBoundary,
            FilePart + NotePart + ClosingBoundary,
        ];
        var accepted = 0;
        await Parallel.ForAsync(
            0,
            Environment.ProcessorCount,
            TestContext.Current.CancellationToken,
            async (worker, _) =>
            {
                var random = new Random(worker);
                for (var i = worker; i < FuzzInputCount; i += Environment.ProcessorCount)
                {
                    var body = Encoding.ASCII.GetBytes(seeds[i % seeds.Length]);
                    for (var change = random.Next(4); change > 0; change--)
                    {
                        body[random.Next(body.Length)] = (byte)random.Next(256);
                    }

                    var cut = random.Next(4) == 0 ? random.Next(body.Length) : body.Length;
                    var type =
                        random.Next(100) == 0
                            ? MultipartContentType[..random.Next(MultipartContentType.Length)]
                            : MultipartContentType;
                    var (length, isAccepted, written) = await ReceiveAsync(body[..cut], type);
                    if (isAccepted)
                    {
                        Assert.Equal(written.Length, length);
                        Interlocked.Increment(ref accepted);
                    }
                }
            }
        );

        Assert.InRange(accepted, FuzzInputCount / 100, FuzzInputCount);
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
