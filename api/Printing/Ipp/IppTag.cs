namespace Actors.Api.Printing;

/// <summary>
/// The type bytes in an IPP message (RFC 8010, 3.5). Those below 0x10 start an attribute group or end the attributes.
/// The others give the type of a value.
/// </summary>
internal enum IppTag : byte
{
    Operation = 0x01,
    Job = 0x02,
    End = 0x03,
    Printer = 0x04,
    UnsupportedGroup = 0x05,
    Unsupported = 0x10,
    Unknown = 0x12,
    NoValue = 0x13,
    Integer = 0x21,
    Boolean = 0x22,
    Enum = 0x23,
    Octets = 0x30,
    DateTime = 0x31,
    Resolution = 0x32,
    Range = 0x33,
    Collection = 0x34,
    TextWithLanguage = 0x35,
    NameWithLanguage = 0x36,
    EndCollection = 0x37,
    Text = 0x41,
    Name = 0x42,
    Keyword = 0x44,
    Uri = 0x45,
    Charset = 0x47,
    Language = 0x48,
    MediaType = 0x49,
    MemberName = 0x4a,
}
