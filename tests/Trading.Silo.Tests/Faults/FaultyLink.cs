using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Trading.Silo.Tests.Faults;

/// <summary>A proxy on a loopback port or Unix socket that can be cut, stalled or pointed at another server.</summary>
internal sealed class FaultyLink : IDisposable
{
    private readonly Socket _listener;
    private readonly Func<EndPoint> _server;
    private readonly ConcurrentDictionary<Socket, bool> _open = [];
    private volatile Task _flowing = Task.CompletedTask;
    private volatile bool _isCut;

    /// <param name="own">The address to listen on.</param>
    /// <param name="server">Returns the address to which a new connection is forwarded.</param>
    public FaultyLink(EndPoint own, Func<EndPoint> server)
    {
        (_listener, _server) = (SocketFor(own), server);
        _listener.Bind(own);
        _listener.Listen();
        _ = Accept();
    }

    public EndPoint Address => _listener.LocalEndPoint!;

    /// <summary>Closes every connection, and each new one until the task ends.</summary>
    public async Task Cut(Task until)
    {
        _isCut = true;
        CloseConnections();
        await until;
        _isCut = false;
    }

    /// <summary>Holds back all data until the task ends. Connections stay open.</summary>
    public Task Stall(Task until) => _flowing = until;

    public void CloseConnections()
    {
        foreach (var socket in _open.Keys)
        {
            socket.Dispose();
        }
    }

    public void Dispose()
    {
        _listener.Dispose();
        CloseConnections();
    }

    private static Socket SocketFor(EndPoint address) => address is IPEndPoint
        ? new(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true }
        : new(address.AddressFamily, SocketType.Stream, ProtocolType.Unspecified);

    private async Task Accept()
    {
        try
        {
            while (true)
            {
                _ = Serve(await _listener.AcceptAsync());
            }
        }
        catch (Exception e) when (e is SocketException or ObjectDisposedException)
        {
            // The link was disposed.
        }
    }

    private async Task Serve(Socket client)
    {
        var address = _server();
        using var server = SocketFor(address);
        _open[client] = true;
        try
        {
            if (!_isCut)
            {
                await server.ConnectAsync(address);
                await Task.WhenAny(Forward(client, server), Forward(server, client));
            }
        }
        catch (SocketException)
        {
            // The server is down, which the client sees as a closed connection.
        }
        finally
        {
            _open.TryRemove(client, out _);
            client.Dispose();
        }
    }

    private async Task Forward(Socket from, Socket to)
    {
        var buffer = new byte[32 * 1024];
        while (await from.ReceiveAsync(buffer) is > 0 and var length)
        {
            await _flowing;
            for (var sent = 0; sent < length;)
            {
                sent += await to.SendAsync(buffer.AsMemory(sent, length - sent));
            }
        }
    }
}
