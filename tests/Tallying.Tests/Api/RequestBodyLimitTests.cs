using System.IO.Pipelines;
using Actors.Api.Limits;
using Actors.Api.Problems;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the time and size limits on request bodies.</summary>
public sealed class RequestBodyLimitTests
{
    private readonly FakeTimeProvider _clock = new();

    /// <summary>
    /// Carries the request body. It has no backpressure, to simulate data that arrives faster than the API reads it.
    /// </summary>
    private readonly Pipe _pipe = new(new PipeOptions(pauseWriterThreshold: 0));
    private readonly DefaultHttpContext _http = new();

    [Fact]
    public async Task Read_BodyThatNeverEnds_TimesOut()
    {
        var reading = ReadRequestBodyAsync();
        await _pipe.Writer.WriteAsync("{\"events\":["u8.ToArray(), TestContext.Current.CancellationToken);

        _clock.Advance(BodyTimeouts.MinTimeout);

        Assert.Equal(Problem.RequestTimeout, (await Assert.ThrowsAsync<ProblemException>(() => reading)).Problem);
    }

    [Fact]
    public async Task Read_BodyBeyondTheSizeLimit_IsRejected()
    {
        var reading = ReadRequestBodyAsync();
        for (var i = 0; i < 100 && !reading.IsCompleted; i++)
        {
            await _pipe.Writer.WriteAsync(new byte[500], TestContext.Current.CancellationToken);
        }

        Assert.Equal(Problem.TooLarge, (await Assert.ThrowsAsync<ProblemException>(() => reading)).Problem);
    }

    [Fact]
    public async Task Read_TruncatedBody_IsRejected()
    {
        await _pipe.Writer.CompleteAsync(new BadHttpRequestException("Unexpected end of request content."));

        Assert.Equal(
            StatusCodes.Status400BadRequest,
            ProblemServices.GetStatusCode(await Assert.ThrowsAsync<BadHttpRequestException>(ReadRequestBodyAsync))
        );
    }

    private Task<string> ReadRequestBodyAsync()
    {
        _http.RequestServices = new ServiceCollection().AddSingleton<TimeProvider>(_clock).BuildServiceProvider();
        _http.Features.Set<IRequestBodyPipeFeature>(new BodyPipeFeature(_pipe.Reader));
        return RequestBodies.ReadAsync(_http, maxBytes: 10_000, _ => "read");
    }

    private sealed class BodyPipeFeature(PipeReader reader) : IRequestBodyPipeFeature
    {
        public PipeReader Reader => reader;
    }
}
