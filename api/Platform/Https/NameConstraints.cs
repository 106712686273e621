using System.Formats.Asn1;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;

namespace Actors.Api.Https;

/// <summary>
/// Writes and reads the X.509 name constraints extension (RFC 5280 §4.2.1.10). The extension limits the local CA to
/// this machine and to private networks. A phone that installs the CA therefore does not trust it for other websites.
/// </summary>
internal static class NameConstraints
{
    private const string Oid = "2.5.29.30";
    private static readonly Asn1Tag s_permittedSubtreesTag = new(TagClass.ContextSpecific, 0, isConstructed: true);
    private static readonly Asn1Tag s_dnsNameTag = new(TagClass.ContextSpecific, 2);
    private static readonly Asn1Tag s_ipAddressTag = new(TagClass.ContextSpecific, 7);

    private static readonly IPNetwork[] s_privateNetworks =
    [
        IPNetwork.Parse("127.0.0.0/8"),
        IPNetwork.Parse("10.0.0.0/8"),
        IPNetwork.Parse("172.16.0.0/12"),
        IPNetwork.Parse("192.168.0.0/16"),
        IPNetwork.Parse("169.254.0.0/16"),
        IPNetwork.Parse("100.64.0.0/10"),
        IPNetwork.Parse("::1/128"),
        IPNetwork.Parse("fc00::/7"),
        IPNetwork.Parse("fe80::/10"),
    ];

    /// <summary>Creates an extension that permits these names and all private IP addresses.</summary>
    public static X509Extension Create(MachineNames names)
    {
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        using (writer.PushSequence(s_permittedSubtreesTag))
        {
            foreach (var name in names.DnsNames)
            {
                using (writer.PushSequence())
                {
                    writer.WriteCharacterString(UniversalTagNumber.IA5String, name, s_dnsNameTag);
                }
            }

            foreach (
                var network in s_privateNetworks.Concat(names.Addresses.Where(IsPublic).Select(ToSingleAddressNetwork))
            )
            {
                using (writer.PushSequence())
                {
                    writer.WriteOctetString(
                        [.. network.BaseAddress.GetAddressBytes(), .. GetSubnetMask(network)],
                        s_ipAddressTag
                    );
                }
            }
        }

        return new X509Extension(Oid, writer.Encode(), critical: true);
    }

    /// <summary>Returns true if the CA's name constraints permit all of these names and addresses.</summary>
    public static bool PermitsAll(X509Certificate2 authority, MachineNames names)
    {
        if (authority.Extensions[Oid] is not { } extension)
        {
            return false;
        }

        var dns = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        var networks = new List<byte[]>();
        var trees = new AsnReader(extension.RawData, AsnEncodingRules.DER)
            .ReadSequence()
            .ReadSequence(s_permittedSubtreesTag);
        while (trees.HasData)
        {
            var tree = trees.ReadSequence();
            if (tree.PeekTag().HasSameClassAndValue(s_dnsNameTag))
            {
                dns.Add(tree.ReadCharacterString(UniversalTagNumber.IA5String, s_dnsNameTag));
            }
            else
            {
                networks.Add(tree.ReadOctetString(s_ipAddressTag));
            }
        }

        return names.DnsNames.All(name =>
                dns.Any(permitted =>
                    name == permitted || name.EndsWith("." + permitted, StringComparison.OrdinalIgnoreCase)
                )
            )
            && names.Addresses.All(address => networks.Exists(network => Contains(network, address.GetAddressBytes())));
    }

    public static bool IsPublic(IPAddress address) => !s_privateNetworks.Any(network => network.Contains(address));

    private static bool Contains(byte[] network, byte[] address)
    {
        var length = address.Length;
        return network.Length == 2 * length
            && Enumerable.Range(0, length).All(i => ((network[i] ^ address[i]) & network[length + i]) == 0);
    }

    private static IPNetwork ToSingleAddressNetwork(IPAddress address) =>
        new(address, address.AddressFamily is AddressFamily.InterNetwork ? 32 : 128);

    private static IEnumerable<byte> GetSubnetMask(IPNetwork network) =>
        Enumerable
            .Range(1, network.BaseAddress.GetAddressBytes().Length)
            .Select(octet => (byte)(0xFF << Math.Clamp((8 * octet) - network.PrefixLength, 0, 8)));
}
