# play_with_net_upnp.pl RENDERER SERVER TITLE...: discovers both devices, browses the server by
# titles, and has the renderer play the track.
use strict;
use warnings;
use Net::UPnP::AV::MediaRenderer;
use Net::UPnP::AV::MediaServer;
use Net::UPnP::ControlPoint;

my ($renderer_name, $server_name, @titles) = @ARGV;
my %devices = map { $_->getfriendlyname() => $_ }
  Net::UPnP::ControlPoint->new()->search(st => 'upnp:rootdevice', mx => 1);

my $server = Net::UPnP::AV::MediaServer->new();
$server->setdevice($devices{$server_name} // die "$server_name was not discovered\n");
my $entry;
for my $title (@titles) {
  my @children = $server->getcontentlist(ObjectID => $entry ? $entry->getid() : 0);
  ($entry) = grep { $_->gettitle() eq $title } @children or die "$title is not listed\n";
}

my $renderer = Net::UPnP::AV::MediaRenderer->new();
$renderer->setdevice($devices{$renderer_name} // die "$renderer_name was not discovered\n");
$renderer->setAVTransportURI(CurrentURI => $entry->geturl());
$renderer->play();
