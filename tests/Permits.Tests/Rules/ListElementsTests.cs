namespace Actors.Permits.Tests.Rules;

/// <summary>Tests streaming the elements of a JSON array without buffering the whole array.</summary>
public sealed class ListElementsTests
{
    [Theory]
    [InlineData("""{"data":[]}""", "")]
    [InlineData("""{"database":[{"a":1}],"x":"data","y":[{"b":2}],"data":[{"c":3}],"dat":[{}]}""", """{"c":3}""")]
    [InlineData("""{"data":[{"a":1},{"b":[{"c":"]}"}]}]}""", """{"a":1}|{"b":[{"c":"]}"}]}""")]
    [InlineData("""{ "x" : "{[\"\\" , "data" : [ {"a":"\\\""} , {} ] , "y": {"z":[1]} }""", """{"a":"\\\""}|{}""")]
    public async Task Read_JsonArray_ReturnsItsElements(string text, string elements)
    {
        // The result must not depend on the chunk size.
        for (var size = 1; size <= text.Length; size++)
        {
            Assert.Equal(elements, string.Join('|', await ReadAsync(text, size, maxBytes: 1_000)));
        }
    }

    [Fact]
    public async Task Read_OversizedElement_IsReturnedEmptyAndReadingContinues() =>
        Assert.Equal(
            ["", """{"b":2}"""],
            await ReadAsync($$"""{"data":[{"a":"{{new string('x', 100)}}"},{"b":2}]}""", 7, maxBytes: 50)
        );

    [Theory]
    [InlineData("")]
    [InlineData("""{"data":[{"a":1}""")]
    [InlineData("[1]")]
    [InlineData("<html>}")]
    [InlineData("{}")]
    [InlineData("""{"data":null}""")]
    [InlineData("""{"data":{"data":[]}}""")]
    [InlineData("""{"errors":[{"message":"Service Unavailable"}]}""")]
    public async Task Read_MalformedBody_ThrowsIOException(string text) =>
        await Assert.ThrowsAsync<IOException>(() => ReadAsync(text, 5, maxBytes: 1_000));

    private static async Task<List<string>> ReadAsync(string text, int size, int maxBytes)
    {
        var found = new List<string>();
        await using var body = new ChunkedStream(Encoding.UTF8.GetBytes(text), size);
        await foreach (
            var element in JsonArrayStreamReader.ReadAsync(body, maxBytes, TestContext.Current.CancellationToken)
        )
        {
            found.Add(Encoding.UTF8.GetString(element.Span));
        }

        return found;
    }

    /// <summary>A stream that returns at most the given number of bytes per read.</summary>
    private sealed class ChunkedStream(byte[] bytes, int size) : MemoryStream(bytes)
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            base.ReadAsync(buffer[..Math.Min(size, buffer.Length)], cancellationToken);
    }
}
