using System.Buffers.Binary;

namespace Actors.Api.Printing;

/// <summary>A request or response of the Internet Printing Protocol (RFC 8010).</summary>
/// <param name="Code">The operation id of a request, or the status code of a response.</param>
internal sealed record IppMessage(
    ushort Version,
    ushort Code,
    int Id,
    List<(IppTag Tag, List<IppAttributeValues> Attributes)> Groups
)
{
    public const string ContentType = "application/ipp";
    private const int MaxBytes = 64 << 10;

    /// <summary>Reads an IPP message, and leaves the stream at the start of the document that follows it.</summary>
    /// <remarks>
    /// The contents of nested attributes (IPP collections) are skipped, because no supported option uses them.
    /// </remarks>
    /// <exception cref="InvalidDataException">The message is malformed or too long.</exception>
    /// <exception cref="EndOfStreamException">The message is incomplete.</exception>
    public static async Task<IppMessage> ReadAsync(Stream body, CancellationToken cancellationToken)
    {
        var remainingBytes = MaxBytes;
        var head = await ReadBytesAsync(8);
        var message = new IppMessage(
            BinaryPrimitives.ReadUInt16BigEndian(head),
            BinaryPrimitives.ReadUInt16BigEndian(head.AsSpan(2)),
            BinaryPrimitives.ReadInt32BigEndian(head.AsSpan(4)),
            []
        );
        var values = new List<object>();
        var depth = 0;
        while (true)
        {
            var tag = (IppTag)(await ReadBytesAsync(1))[0];
            if (tag is IppTag.End)
            {
                break;
            }

            if (tag < IppTag.Unsupported)
            {
                message.Groups.Add((tag, []));
                continue;
            }

            var name = Encoding.UTF8.GetString(await ReadLengthPrefixedAsync());
            var bytes = await ReadLengthPrefixedAsync();
            if (depth == 0 && name.Length > 0)
            {
                if (message.Groups.Count == 0)
                {
                    throw new InvalidDataException("An attribute appears before the first group.");
                }

                values = [];
                message.Groups[^1].Attributes.Add(new(tag, name, values));
            }

            if (depth == 0)
            {
                values.Add(Decode(tag, bytes));
            }

            depth += tag switch
            {
                IppTag.Collection => 1,
                IppTag.EndCollection => -1,
                _ => 0,
            };
        }

        return message;

        async Task<byte[]> ReadLengthPrefixedAsync() =>
            await ReadBytesAsync(BinaryPrimitives.ReadUInt16BigEndian(await ReadBytesAsync(2)));

        async Task<byte[]> ReadBytesAsync(int count)
        {
            remainingBytes -= count;
            if (remainingBytes < 0)
            {
                throw new InvalidDataException("The attributes are too long.");
            }

            var bytes = new byte[count];
            await body.ReadExactlyAsync(bytes, cancellationToken);
            return bytes;
        }
    }

    /// <summary>Returns the values of type <typeparamref name="T"/> of the named attribute, from any group.</summary>
    public IEnumerable<T> GetValues<T>(string name) =>
        Groups
            .SelectMany(group => group.Attributes)
            .FirstOrDefault(attribute => attribute.Name == name)
            ?.Values.OfType<T>()
        ?? [];

    public string? GetText(string name) => GetValues<string>(name).FirstOrDefault();

    public int? GetNumber(string name) => GetValues<int?>(name).FirstOrDefault();

    public bool? GetBoolean(string name) => GetValues<bool?>(name).FirstOrDefault();

    public byte[] Write()
    {
        List<byte> bytes = [.. EncodeInt16(Version), .. EncodeInt16(Code), .. EncodeInt32(Id)];
        foreach (var (tag, attributes) in Groups)
        {
            bytes.Add((byte)tag);
            attributes.ForEach(attribute => Write(bytes, attribute, attribute.Name));
        }

        return [.. bytes, (byte)IppTag.End];
    }

    private static object Decode(IppTag tag, byte[] bytes) =>
        (tag, bytes) switch
        {
            (IppTag.Integer or IppTag.Enum, { Length: 4 }) => BinaryPrimitives.ReadInt32BigEndian(bytes),
            (IppTag.Boolean, [var flag]) => flag != 0,
            (IppTag.Range, { Length: 8 }) => (
                BinaryPrimitives.ReadInt32BigEndian(bytes),
                BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(4))
            ),
            (IppTag.TextWithLanguage or IppTag.NameWithLanguage, [0, var language, ..])
                when bytes.Length >= language + 4 => Encoding.UTF8.GetString(bytes.AsSpan(language + 4)),
            (>= IppTag.Text, _) => Encoding.UTF8.GetString(bytes),
            _ => bytes,
        };

    /// <summary>Writes an attribute. In IPP, the name is written with the first value only.</summary>
    private static void Write(List<byte> bytes, IppAttributeValues attribute, string name)
    {
        foreach (var (index, value) in attribute.Values.Index())
        {
            Write(bytes, attribute.Tag, index == 0 ? name : "", value);
            if (value is IppAttributeValues[] members)
            {
                foreach (var member in members)
                {
                    Write(bytes, IppTag.MemberName, "", member.Name);
                    Write(bytes, member, "");
                }

                Write(bytes, IppTag.EndCollection, "", "");
            }
        }
    }

    private static void Write(List<byte> bytes, IppTag tag, string name, object value)
    {
        var content = value switch
        {
            int number => EncodeInt32(number),
            bool flag => [flag ? (byte)1 : (byte)0],
            (int from, int to) => [.. EncodeInt32(from), .. EncodeInt32(to)],
            DateTimeOffset { UtcDateTime: var at } =>
            [
                .. EncodeInt16(at.Year),
                (byte)at.Month,
                (byte)at.Day,
                (byte)at.Hour,
                (byte)at.Minute,
                (byte)at.Second,
                0,
                (byte)'+',
                0,
                0,
            ],
            string text => Encoding.UTF8.GetBytes(text),
            _ => value as byte[] ?? [],
        };
        bytes.AddRange([
            (byte)tag,
            .. EncodeInt16(name.Length),
            .. Encoding.ASCII.GetBytes(name),
            .. EncodeInt16(content.Length),
            .. content,
        ]);
    }

    private static byte[] EncodeInt16(int number) => [(byte)(number >> 8), (byte)number];

    private static byte[] EncodeInt32(int number) => [.. EncodeInt16(number >> 16), .. EncodeInt16(number)];
}
